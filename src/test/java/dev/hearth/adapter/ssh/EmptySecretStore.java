// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.support.memory.AbstractSecretStore;
import java.util.Map;
import java.util.Optional;

/** An in-memory secret store for one test, which starts empty and has no fallback. */
final class EmptySecretStore extends AbstractSecretStore {
    EmptySecretStore() {
        super(Map.of());
    }

    @Override
    protected Optional<Secret> fallback(SecretRef ref) {
        return Optional.empty();
    }
}
