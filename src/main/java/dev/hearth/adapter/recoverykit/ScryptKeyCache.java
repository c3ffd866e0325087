// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.recoverykit;

import dev.hearth.domain.secret.Secret;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches the most recently derived scrypt key. Derivation is deliberately slow, and a run opens the same recovery kit
 * several times. A rewritten file has a new salt, so it misses the cache.
 */
final class ScryptKeyCache {
    private final Derivation derivation;
    private @Nullable CachedKey last;

    /** Derives a key from a passphrase. */
    @FunctionalInterface
    interface Derivation {
        /** @param logN the base-2 logarithm of scrypt's N */
        byte[] derive(Secret passphrase, byte[] salt, int logN) throws GeneralSecurityException;
    }

    private record CachedKey(Secret passphrase, Secret salt, int logN, Secret key) {
        boolean matches(Secret otherPassphrase, Secret otherSalt, int otherLogN) {
            return passphrase.equals(otherPassphrase) && salt.equals(otherSalt) && logN == otherLogN;
        }
    }

    ScryptKeyCache(Derivation derivation) {
        this.derivation = derivation;
    }

    synchronized byte[] key(Secret passphrase, byte[] salt, int logN) throws GeneralSecurityException {
        Secret saltValue = Secret.of(salt);
        Optional<CachedKey> cached =
                Optional.ofNullable(last).filter(entry -> entry.matches(passphrase, saltValue, logN));
        if (cached.isPresent()) {
            return cached.get().key().reveal();
        }
        byte[] key = derivation.derive(passphrase, salt, logN);
        last = new CachedKey(passphrase, saltValue, logN, Secret.of(key));
        return key;
    }
}
