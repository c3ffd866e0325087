// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.problem.Problem;
import java.util.Optional;

/**
 * Whether the passwords of the open cluster are stored in this computer's keychain.
 *
 * @param enabled whether the user has enabled it
 * @param loadCount how many times passwords have been loaded; a change prompts pages to re-check for missing secrets
 * @param problem the reason why a keychain call failed; it never blocks anything
 */
public record KeychainState(boolean enabled, int loadCount, Optional<Problem> problem) {
    static final KeychainState DISABLED = new KeychainState(false, 0, Optional.empty());

    /** Returns the state after the user has changed the check box. */
    public KeychainState withEnabled(boolean newValue) {
        return new KeychainState(newValue, loadCount, Optional.empty());
    }

    KeychainState withProblem(Optional<Problem> newValue) {
        return new KeychainState(enabled, loadCount, newValue);
    }

    KeychainState afterLoad() {
        return new KeychainState(enabled, loadCount + 1, Optional.empty());
    }
}
