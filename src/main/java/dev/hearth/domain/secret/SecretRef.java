// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.secret;

/**
 * The name of a secret. Drafts and plan files contain only the name; the secret store has the value.
 *
 * @param name kebab-case segments joined by slashes, such as {@code node1/sudo-password} or {@code cluster/token}
 */
public record SecretRef(String name) {
    public SecretRef {
        if (!name.matches("[a-z0-9][a-z0-9./_-]*")) {
            throw new IllegalArgumentException("not the name of a secret: " + name);
        }
    }

    /** The SSH user's password, which is also used for keyboard-interactive authentication. */
    public static SecretRef sshPassword(String node) {
        return new SecretRef(node + "/ssh-password");
    }

    public static SecretRef sudoPassword(String node) {
        return new SecretRef(node + "/sudo-password");
    }

    public static SecretRef keyPassphrase(String node) {
        return new SecretRef(node + "/key-passphrase");
    }

    /** The secret part of the DNS provider's credential: a secret access key, token or TSIG key. */
    public static SecretRef dnsCredential() {
        return new SecretRef("dns/credential");
    }

    /** The token for pushing over HTTPS. */
    public static SecretRef gitToken() {
        return new SecretRef("git/token");
    }

    /** The passphrase of the private key for Git. */
    public static SecretRef gitKeyPassphrase() {
        return new SecretRef("git/key-passphrase");
    }

    /** The passphrase of the recovery kit. */
    public static SecretRef recoveryPassphrase() {
        return new SecretRef("recovery/passphrase");
    }

    /** The passphrase of the recovery kit that a new cluster restores its keys from. */
    public static SecretRef restorePassphrase() {
        return new SecretRef("recovery/restore-passphrase");
    }

    /**
     * The passphrase of a recovery kit that is being verified. The kit may be an old copy, so this is never used as the
     * cluster's passphrase and never stored.
     */
    public static SecretRef checkPassphrase() {
        return new SecretRef("recovery/check-passphrase");
    }
}
