// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support.memory;

import dev.hearth.port.PreferencesStore;
import dev.hearth.port.UserPreferences;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps preferences in memory, starting from the defaults. It is used where the user's files must be neither read nor
 * written.
 */
public final class InMemoryPreferencesStore implements PreferencesStore {
    private UserPreferences current = UserPreferences.DEFAULTS;

    @Override
    public synchronized ReadResult read() {
        return new ReadResult(current, Optional.empty());
    }

    @Override
    public synchronized void save(UserPreferences preferences) {
        current = preferences;
    }

    @Override
    public Path defaultDataDirectory() {
        return Path.of("~");
    }
}
