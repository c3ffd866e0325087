// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoveryKitSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.io.Console;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prompts for missing secrets, each by its name in the secrets file. Without a terminal it does not prompt, and the
 * code that needs the secret reports it as missing.
 */
record SecretPrompter(SecretStore store, RemoteHosts hosts, Texts texts, Prompt prompt) {
    static SecretPrompter create(SecretStore store, RemoteHosts hosts, Terminal terminal) {
        return new SecretPrompter(store, hosts, terminal.texts(), name -> readPassword(System.console(), name));
    }

    private static char @Nullable [] readPassword(@Nullable Console console, String name) {
        return console == null ? null : console.readPassword("%s: ", name);
    }

    /** Prompts for the credentials of the nodes and their jump hosts. */
    void promptForNodes(List<NodeSpec> nodes) {
        Map<String, Secret> passphrasesByKey = new HashMap<>();
        Map<String, SecretRef> previousRefs = new HashMap<>();
        for (NodeSpec node : nodes) {
            for (SshAccess access = node.access(); access != null; access = access.jump()) {
                switch (access.login()) {
                    case SshAccess.Login.KeyFile key -> promptForKeyPassphrase(key, passphrasesByKey);
                    case SshAccess.Login.Password password -> promptIfMissing(password.secret(), previousRefs);
                    case SshAccess.Login.Agent ignored -> {}
                }
                SecretRef sudo = access.sudoPassword();
                if (sudo != null) {
                    promptIfMissing(sudo, previousRefs);
                }
            }
        }
    }

    /**
     * Prompts for the passphrase of a key.
     *
     * @param passphrasesByKey the passphrases by key path, so that a key shared by several nodes is prompted for once
     */
    private void promptForKeyPassphrase(SshAccess.Login.KeyFile key, Map<String, Secret> passphrasesByKey) {
        Secret cached = passphrasesByKey.get(key.path());
        if (cached != null && store.find(key.passphrase()).isEmpty()) {
            store.put(key.passphrase(), cached);
        }
        promptIfKeyEncrypted(key);
        store.find(key.passphrase()).ifPresent(entered -> passphrasesByKey.put(key.path(), entered));
    }

    /**
     * Prompts for the credentials of the DNS provider and the Git server. An empty line keeps a credential that the
     * cluster already has.
     *
     * @param built whether this workstation built the cluster, which then has the DNS credential
     */
    void promptForPlatform(PlatformSpec platform, boolean built) {
        if (!built && platform.certificates() instanceof CertificateSource.Acme) {
            promptForDnsCredential();
        }
        promptForGit(platform.git());
    }

    void promptForDnsCredential() {
        promptIfMissing(SecretRef.dnsCredential());
    }

    void promptForGit(GitTarget git) {
        if (git instanceof GitTarget.Https) {
            promptIfMissing(SecretRef.gitToken());
        } else if (git instanceof GitTarget.Ssh ssh && ssh.key() != null) {
            promptIfKeyEncrypted(new SshAccess.Login.KeyFile(ssh.key(), SecretRef.gitKeyPassphrase()));
        }
    }

    /**
     * Prompts for the recovery kit's passphrase. A new passphrase is entered twice, because a typo would go unnoticed
     * here and make the kit impossible to open later.
     */
    void promptForRecoveryKit(RecoveryKitSpec recovery, boolean isNewPassphrase) {
        if (recovery.restore() != null) {
            promptIfMissing(SecretRef.restorePassphrase());
        }
        promptForPassphrase(isNewPassphrase);
    }

    /** Prompts for the passphrase of the recovery kit and of snapshot files, twice if it is new. */
    void promptForPassphrase(boolean isNewPassphrase) {
        SecretRef ref = SecretRef.recoveryPassphrase();
        while (store.find(ref).isEmpty()) {
            Optional<Secret> entered = readSecret(ref.name());
            if (entered.isEmpty()) {
                return;
            }
            if (!isNewPassphrase || entered.equals(readSecret(ref.name() + " (2)"))) {
                store.put(ref, entered.get());
            }
        }
    }

    private void promptIfKeyEncrypted(SshAccess.Login.KeyFile key) {
        try {
            if (store.find(key.passphrase()).isEmpty() && hosts.isPassphraseProtected(key)) {
                promptIfMissing(key.passphrase());
            }
        } catch (ProblemException e) {
            // The code that uses the key reports the problem.
        }
    }

    /**
     * Prompts for a secret of a node. Most users have one password for all nodes, so an empty line reuses the previous
     * one.
     *
     * @param previousRefs the previous node's secrets, by the last part of their names
     */
    private void promptIfMissing(SecretRef ref, Map<String, SecretRef> previousRefs) {
        String kind = ref.name().substring(ref.name().lastIndexOf('/') + 1);
        SecretRef previous = previousRefs.get(kind);
        if (previous == null) {
            promptIfMissing(ref);
        } else if (store.find(ref).isEmpty()) {
            char[] entered =
                    prompt.read(texts.get("cli.secret.same", Map.of("name", ref.name(), "before", previous.name())));
            if (entered != null) {
                (entered.length == 0 ? store.find(previous) : Optional.of(Secret.of(new String(entered))))
                        .ifPresent(secret -> store.put(ref, secret));
            }
        }
        if (store.find(ref).isPresent()) {
            previousRefs.put(kind, ref);
        }
    }

    private void promptIfMissing(SecretRef ref) {
        if (store.find(ref).isEmpty()) {
            readSecret(ref.name()).ifPresent(entered -> store.put(ref, entered));
        }
    }

    private Optional<Secret> readSecret(String name) {
        return Optional.ofNullable(prompt.read(name))
                .map(String::new)
                .map(Secret::of)
                .filter(entered -> !entered.isEmpty());
    }

    /** Reads input without echoing it. */
    interface Prompt {
        /** @return the input, or null if there is no terminal */
        char @Nullable [] read(String name);
    }
}
