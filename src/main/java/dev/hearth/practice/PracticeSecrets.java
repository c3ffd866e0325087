// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RememberedSecrets;
import java.util.Map;
import java.util.Optional;

/**
 * The passwords of the played machines are there from the beginning, for every node; the secret of the played DNS
 * provider is lent to who practises.
 */
final class PracticeSecrets extends RememberedSecrets {
    private volatile boolean dns;

    PracticeSecrets() {
        super(Map.of());
    }

    void lendDnsCredential() {
        dns = true;
    }

    @Override
    protected Optional<Secret> instead(SecretRef ref) {
        boolean password = ref.equals(SecretRef.recoveryPassphrase())
                || ref.name().endsWith("/sudo-password")
                || ref.name().endsWith("/ssh-password");
        return password || (dns && ref.equals(SecretRef.dnsCredential()))
                ? Optional.of(PracticeHomelab.PASSWORD)
                : Optional.empty();
    }
}
