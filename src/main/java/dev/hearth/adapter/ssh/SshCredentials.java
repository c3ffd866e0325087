// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Session;
import dev.hearth.domain.secret.Secret;
import java.util.Arrays;

/** The user's credentials, ready for one SSH handshake. */
sealed interface SshCredentials {
    /** Returns the SSH authentication method names (RFC 4252, RFC 4256), in order of preference. */
    String methods();

    void applyTo(Session session);

    /**
     * Authenticates with these keys only, like OpenSSH's IdentitiesOnly.
     *
     * @param fromAgent whether these are all the keys in an agent
     */
    record Keys(IdentityRepository identities, boolean fromAgent) implements SshCredentials {
        private static final String ACCEPTED_ALGORITHMS = "PubkeyAcceptedAlgorithms";

        @Override
        public String methods() {
            return "publickey";
        }

        @Override
        public void applyTo(Session session) {
            session.setIdentityRepository(identities);
            // By default JSch does not offer hardware security keys, because it cannot sign with them. An agent can, so
            // enable their algorithms.
            StringBuilder algorithms = new StringBuilder(JSch.getConfig(ACCEPTED_ALGORITHMS));
            for (String type : PrivateKeyFile.SECURITY_KEY_TYPES) {
                algorithms.append(',').append(type).append(',').append(CertificateIdentity.typeFor(type));
            }
            session.setConfig(ACCEPTED_ALGORITHMS, algorithms.toString());
        }
    }

    /**
     * Sends the password once. A second attempt with the same password would only count toward a lockout (fail2ban,
     * pam_faillock).
     */
    record Password(Secret secret) implements SshCredentials {
        @Override
        public String methods() {
            return "password,keyboard-interactive";
        }

        @Override
        public void applyTo(Session session) {
            byte[] utf8 = secret.reveal();
            session.setPassword(utf8);
            Arrays.fill(utf8, (byte) 0);
            session.setConfig("MaxAuthTries", "1");
        }
    }
}
