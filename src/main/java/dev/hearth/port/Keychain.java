// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.util.Map;
import java.util.Optional;

/**
 * The keychain of this computer's system, as far as the user wants it for a cluster: one entry for each. It may ask the
 * user to unlock it, so everything but {@link #keeps} may take a minute.
 */
public interface Keychain {
    /** Whether the user wants this cluster's passwords kept; never asks the keychain itself. */
    boolean keeps(String cluster) throws ProblemException;

    /**
     * @return what is kept; empty where nothing is wanted
     * @throws ProblemException KEYCHAIN_MISSING when this computer has none, KEYCHAIN_SILENT when it does not give the
     *     entry
     */
    Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException, InterruptedException;

    /**
     * Keeps these, and nothing that was kept before.
     *
     * @throws ProblemException KEYCHAIN_MISSING, KEYCHAIN_SILENT; STORE_UNWRITABLE when it cannot be noted that they
     *     are kept
     */
    void keep(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException, InterruptedException;

    /**
     * Removes the entry; nothing happens where there is none.
     *
     * @throws ProblemException KEYCHAIN_MISSING, KEYCHAIN_SILENT; nothing is wanted any more all the same, but the
     *     entry may be there
     */
    void remove(String cluster) throws ProblemException, InterruptedException;
}
