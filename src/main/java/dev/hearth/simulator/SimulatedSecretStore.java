// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.support.memory.AbstractSecretStore;
import java.util.Map;
import java.util.Optional;

/**
 * A secret store that already has the passwords of all simulated nodes and can provide a default credential for the
 * simulated DNS provider.
 */
final class SimulatedSecretStore extends AbstractSecretStore {
    private volatile boolean hasDefaultDnsCredential;

    SimulatedSecretStore() {
        super(Map.of());
    }

    void provideDefaultDnsCredential() {
        hasDefaultDnsCredential = true;
    }

    @Override
    protected Optional<Secret> fallback(SecretRef ref) {
        boolean password = ref.equals(SecretRef.recoveryPassphrase())
                || ref.name().endsWith("/sudo-password")
                || ref.name().endsWith("/ssh-password");
        return password || (hasDefaultDnsCredential && ref.equals(SecretRef.dnsCredential()))
                ? Optional.of(SimulatedHomelab.PASSWORD)
                : Optional.empty();
    }
}
