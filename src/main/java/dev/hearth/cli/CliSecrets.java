// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SecretRetentionPolicy;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.SecretStore;
import dev.hearth.ui.Workbench;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Loads the CLI's secrets from a file or the keychain; {@link SecretPrompter} prompts for the rest. Secrets never come
 * from arguments or the environment.
 */
final class CliSecrets {
    private CliSecrets() {}

    /**
     * Puts secrets into the store.
     *
     * @param provided the secrets by full name, such as {@code node1/sudo-password}, or by the part after the slash as
     *     a default for all nodes
     */
    static void load(SecretStore store, List<NodeSpec> nodes, Map<SecretRef, Secret> provided) {
        provided.forEach(store::put);
        for (SecretRef ref : secretRefs(nodes)) {
            Secret shared =
                    provided.get(new SecretRef(ref.name().substring(ref.name().lastIndexOf('/') + 1)));
            if (!provided.containsKey(ref) && shared != null) {
                store.put(ref, shared);
            }
        }
    }

    /**
     * Loads the secrets that were not provided from the workstation's keychain, if the user stores them there. A
     * keychain failure is reported but does not stop the command.
     */
    static void loadFromKeychain(Workbench workbench, ClusterDraft plan, Terminal terminal)
            throws InterruptedException {
        try {
            Map<SecretRef, Secret> stored = SecretRetentionPolicy.selectForReuse(
                    workbench.keychain().read(plan.name().strip()).orElse(Map.of()), plan);
            stored.keySet().removeAll(workbench.secrets().snapshot().keySet());
            stored.forEach(workbench.secrets()::restore);
        } catch (ProblemException e) {
            terminal.printProblem(e.problem());
        }
    }

    /**
     * Stores the passwords of the nodes that a run has reached, if the keychain already has an entry for this cluster.
     */
    static void updateKeychain(Workbench workbench, ClusterSpec spec, ClusterDraft plan, Terminal terminal)
            throws InterruptedException {
        Map<SecretRef, Secret> provided = new HashMap<>(workbench.secrets().snapshot());
        if (spec.platform() == null) {
            // No recovery kit has verified the passphrase, and a later kit would be encrypted with it.
            provided.remove(SecretRef.recoveryPassphrase());
        }
        try {
            Optional<Map<SecretRef, Secret>> stored =
                    workbench.keychain().read(plan.name().strip());
            if (stored.isPresent()) {
                Map<SecretRef, Secret> all = SecretRetentionPolicy.selectForReuse(stored.get(), plan);
                all.putAll(provided);
                Map<SecretRef, Secret> updated = SecretRetentionPolicy.selectForStorage(all, plan);
                if (!updated.equals(stored.get())) {
                    workbench.keychain().store(plan.name().strip(), updated);
                }
            }
        } catch (ProblemException e) {
            terminal.printProblem(e.problem());
        }
    }

    private static Set<SecretRef> secretRefs(List<NodeSpec> nodes) {
        Set<SecretRef> refs = new LinkedHashSet<>();
        for (NodeSpec node : nodes) {
            for (SshAccess access = node.access(); access != null; access = access.jump()) {
                switch (access.login()) {
                    case SshAccess.Login.KeyFile key -> refs.add(key.passphrase());
                    case SshAccess.Login.Password password -> refs.add(password.secret());
                    case SshAccess.Login.Agent ignored -> {}
                }
                SecretRef sudo = access.sudoPassword();
                if (sudo != null) {
                    refs.add(sudo);
                }
            }
        }
        return refs;
    }
}
