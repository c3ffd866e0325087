// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import java.io.Console;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the secrets that nobody gave, each by its name in the secrets file. Without a terminal nothing is asked, and
 * what needs one says so.
 */
final class AskedSecrets {
    private final SecretStore store;
    private final RemoteHosts hosts;
    private final Texts texts;
    private final Prompt prompt;

    AskedSecrets(SecretStore store, RemoteHosts hosts, Texts texts, Prompt prompt) {
        this.store = store;
        this.hosts = hosts;
        this.texts = texts;
        this.prompt = prompt;
    }

    static AskedSecrets at(Workbench bench, Terminal terminal) {
        return new AskedSecrets(bench.secrets(), bench.hosts(), terminal.texts(), name -> read(System.console(), name));
    }

    private static char @Nullable [] read(@Nullable Console console, String name) {
        return console == null ? null : console.readPassword("%s: ", name);
    }

    /** What opens the machines and the ways to them. */
    void nodes(List<NodeSpec> nodes) {
        Map<String, Secret> opened = new HashMap<>();
        Map<String, SecretRef> before = new HashMap<>();
        for (NodeSpec node : nodes) {
            for (SshAccess access = node.access(); access != null; access = access.jump()) {
                switch (access.login()) {
                    case SshAccess.Login.KeyFile key -> passphrase(key, opened);
                    case SshAccess.Login.Password password -> fill(password.secret(), before);
                    case SshAccess.Login.Agent ignored -> {}
                }
                SecretRef sudo = access.sudoPassword();
                if (sudo != null) {
                    fill(sudo, before);
                }
            }
        }
    }

    /** @param opened passphrases by the path of their key: one that all nodes share is asked for once */
    private void passphrase(SshAccess.Login.KeyFile key, Map<String, Secret> opened) {
        Secret known = opened.get(key.path());
        if (known != null && store.find(key.passphrase()).isEmpty()) {
            store.put(key.passphrase(), known);
        }
        unlock(key);
        store.find(key.passphrase()).ifPresent(typed -> opened.put(key.path(), typed));
    }

    /**
     * What the DNS provider and the Git server want. Where the cluster has it already, an empty line leaves it there.
     *
     * @param built whether this computer has built the cluster: then that has the DNS provider's
     */
    void platform(PlatformSpec platform, boolean built) {
        if (!built && platform.certificates() instanceof CertificateSource.Acme) {
            fill(SecretRef.dnsCredential());
        }
        repository(platform.git());
    }

    void repository(GitTarget git) {
        if (git instanceof GitTarget.Https) {
            fill(SecretRef.gitToken());
        } else if (git instanceof GitTarget.Ssh ssh && ssh.key() != null) {
            unlock(new SshAccess.Login.KeyFile(ssh.key(), SecretRef.gitKeyPassphrase()));
        }
    }

    /**
     * What opens the recovery kit. One that is about to be chosen is asked for twice: nobody could correct a slip of
     * the finger, because the same one would open the kit here and nowhere else.
     */
    void kit(RecoverySpec recovery, boolean chosenNow) {
        if (recovery.restore() != null) {
            fill(SecretRef.restorePassphrase());
        }
        SecretRef ref = SecretRef.recoveryPassphrase();
        while (store.find(ref).isEmpty()) {
            Optional<Secret> typed = ask(ref.name());
            if (typed.isEmpty()) {
                return;
            }
            if (!chosenNow || typed.equals(ask(ref.name() + " (2)"))) {
                store.put(ref, typed.get());
            }
        }
    }

    private void unlock(SshAccess.Login.KeyFile key) {
        try {
            if (store.find(key.passphrase()).isEmpty() && hosts.locked(key)) {
                fill(key.passphrase());
            }
        } catch (ProblemException e) {
            // whoever uses the key says what is wrong with it
        }
    }

    /**
     * @param before by the last part of their names, those of the node before: most people have one for all, and an
     *     empty line says so
     */
    private void fill(SecretRef ref, Map<String, SecretRef> before) {
        String kind = ref.name().substring(ref.name().lastIndexOf('/') + 1);
        SecretRef same = before.get(kind);
        if (same == null) {
            fill(ref);
        } else if (store.find(ref).isEmpty()) {
            char[] typed = prompt.ask(texts.get("cli.secret.same", Map.of("name", ref.name(), "before", same.name())));
            if (typed != null) {
                (typed.length == 0 ? store.find(same) : Optional.of(Secret.of(new String(typed))))
                        .ifPresent(secret -> store.put(ref, secret));
            }
        }
        if (store.find(ref).isPresent()) {
            before.put(kind, ref);
        }
    }

    private void fill(SecretRef ref) {
        if (store.find(ref).isEmpty()) {
            ask(ref.name()).ifPresent(typed -> store.put(ref, typed));
        }
    }

    private Optional<Secret> ask(String name) {
        return Optional.ofNullable(prompt.ask(name))
                .map(String::new)
                .map(Secret::of)
                .filter(typed -> !typed.isEmpty());
    }

    /** Where a person types what nobody else sees. */
    interface Prompt {
        /** @return null where nobody can be asked */
        char @Nullable [] ask(String name);
    }
}
