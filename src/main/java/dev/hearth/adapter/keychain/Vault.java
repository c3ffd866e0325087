// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import dev.hearth.domain.problem.ProblemException;

/** Hearth's entries in the system's keychain. Each call may ask the user to unlock it. */
interface Vault {
    /**
     * @throws ProblemException KEYCHAIN_MISSING, KEYCHAIN_SILENT; also when there is no such entry: systems do not tell
     *     the two apart
     */
    String get(String account) throws ProblemException, InterruptedException;

    /** @throws ProblemException KEYCHAIN_MISSING, KEYCHAIN_SILENT */
    void set(String account, String content) throws ProblemException, InterruptedException;

    /** @throws ProblemException KEYCHAIN_MISSING, KEYCHAIN_SILENT */
    void delete(String account) throws ProblemException, InterruptedException;
}
