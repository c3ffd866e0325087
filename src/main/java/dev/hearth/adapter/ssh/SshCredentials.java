// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.UIKeyboardInteractive;
import com.jcraft.jsch.UserInfo;
import dev.hearth.domain.secret.Secret;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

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
            session.setConfig(
                    ACCEPTED_ALGORITHMS,
                    JSch.getConfig(ACCEPTED_ALGORITHMS) + "," + String.join(",", PrivateKeyFile.SECURITY_KEY_TYPES));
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
            session.setUserInfo(new SinglePromptResponder(secret));
        }
    }

    /**
     * Answers the first hidden prompt with the password, whatever its language. It does not answer prompts for a
     * one-time code or a new password.
     */
    final class SinglePromptResponder implements UserInfo, UIKeyboardInteractive {
        private final Secret secret;
        private boolean answered;

        private SinglePromptResponder(Secret secret) {
            this.secret = secret;
        }

        @Override
        public String @Nullable [] promptKeyboardInteractive(
                String destination, String name, String instruction, String[] prompts, boolean[] echo) {
            if (prompts.length == 0) {
                return new String[0];
            }
            if (answered || prompts.length > 1 || echo[0]) {
                return null;
            }
            answered = true;
            return new String[] {secret.revealText()};
        }

        @Override
        public @Nullable String getPassphrase() {
            return null;
        }

        @Override
        public @Nullable String getPassword() {
            return null;
        }

        @Override
        public boolean promptPassword(String message) {
            return false;
        }

        @Override
        public boolean promptPassphrase(String message) {
            return false;
        }

        @Override
        public boolean promptYesNo(String message) {
            return false;
        }

        /** Ignores the server's banner. */
        @Override
        public void showMessage(String message) {}
    }
}
