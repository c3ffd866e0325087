// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support.memory;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretMasker;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Base class of secret stores that keep values in memory for the lifetime of the process. {@code toString} prints only
 * their names.
 */
public abstract class AbstractSecretStore implements SecretStore {
    private final Map<SecretRef, Secret> secrets = new ConcurrentHashMap<>();
    private final Set<SecretRef> restored = ConcurrentHashMap.newKeySet();

    protected AbstractSecretStore(Map<SecretRef, Secret> initial) {
        secrets.putAll(initial);
    }

    /** Returns the value to use for a secret that was not provided. */
    protected abstract Optional<Secret> fallback(SecretRef ref);

    @Override
    public final Optional<Secret> find(SecretRef ref) {
        return findStored(ref).or(() -> fallback(ref));
    }

    protected final Optional<Secret> findStored(SecretRef ref) {
        return Optional.ofNullable(secrets.get(ref));
    }

    /**
     * Returns the secret only if the user entered it, as opposed to its being restored from the keychain. An entered
     * value counts even if it equals the restored one: no field displays restored values, so the user must have typed
     * it deliberately.
     */
    @Override
    public final Optional<Secret> findEntered(SecretRef ref) {
        return restored.contains(ref) ? Optional.empty() : find(ref);
    }

    @Override
    public final void put(SecretRef ref, Secret secret) {
        restored.remove(ref);
        secrets.put(ref, secret);
    }

    @Override
    public final void restore(SecretRef ref, Secret secret) {
        put(ref, secret);
        restored.add(ref);
    }

    @Override
    public final void remove(SecretRef ref) {
        restored.remove(ref);
        secrets.remove(ref);
    }

    @Override
    public final Map<SecretRef, Secret> snapshot() {
        return Map.copyOf(secrets);
    }

    @Override
    public final String mask(String text) {
        return SecretMasker.mask(text, secrets.values());
    }

    @Override
    public final String toString() {
        return secrets.keySet().stream().map(SecretRef::name).sorted().toList().toString();
    }
}
