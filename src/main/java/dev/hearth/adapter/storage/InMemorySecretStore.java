// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.support.memory.AbstractSecretStore;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps secrets in memory. A node's missing secret falls back to the one for all nodes: {@code node1/sudo-password}
 * falls back to {@code sudo-password}.
 */
public final class InMemorySecretStore extends AbstractSecretStore {
    public InMemorySecretStore() {
        this(Map.of());
    }

    /**
     * Creates a store with initial secrets.
     *
     * @param initial the result of {@link SecretsFile#read}
     */
    public InMemorySecretStore(Map<SecretRef, Secret> initial) {
        super(initial);
    }

    @Override
    protected Optional<Secret> fallback(SecretRef ref) {
        int slash = ref.name().lastIndexOf('/');
        String kind = ref.name().substring(slash + 1);
        boolean hasSharedFallback = slash > 0 && SecretsFile.SHARED_NAMES.contains(kind);
        return hasSharedFallback ? findStored(new SecretRef(kind)) : Optional.empty();
    }
}
