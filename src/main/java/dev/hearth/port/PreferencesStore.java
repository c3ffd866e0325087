// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Path;
import java.util.Optional;

/** Stores the preferences of this user on this computer. */
public interface PreferencesStore {
    /**
     * The stored preferences, or the defaults if there are none.
     *
     * @param problem why the existing file could not be read; the defaults then apply, and the file is not overwritten
     */
    record ReadResult(UserPreferences preferences, Optional<Problem> problem) {}

    ReadResult read();

    /**
     * @throws ProblemException STORE_UNWRITABLE, or the reason why the existing file cannot be read and is therefore
     *     not replaced
     */
    void save(UserPreferences preferences) throws ProblemException;

    /** Returns the default directory in which clusters are stored. */
    Path defaultDataDirectory();
}
