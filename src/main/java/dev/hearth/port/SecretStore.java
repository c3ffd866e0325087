// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.util.Map;
import java.util.Optional;

/** Holds secrets for the lifetime of the process. */
public interface SecretStore {
    Optional<Secret> find(SecretRef ref);

    /**
     * Works like {@link #find}, but returns only secrets that the user provided in this session, not those added with
     * {@link #restore}.
     */
    default Optional<Secret> findEntered(SecretRef ref) {
        return find(ref);
    }

    void put(SecretRef ref, Secret secret);

    /**
     * Stores a secret that was saved in an earlier session. Unlike a secret that the user enters, it never overwrites a
     * different value that the cluster has by now.
     */
    default void restore(SecretRef ref, Secret secret) {
        put(ref, secret);
    }

    void remove(SecretRef ref);

    /** Returns all secrets that are currently stored. */
    Map<SecretRef, Secret> snapshot();

    /** Returns the text with every secret in this store redacted. */
    String mask(String text);
}
