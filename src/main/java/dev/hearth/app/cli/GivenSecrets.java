// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Passwords;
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
 * Passwords for the command line: from a file or the keychain, else {@link AskedSecrets}; never from arguments or the
 * environment.
 */
final class GivenSecrets {
    private GivenSecrets() {}

    /**
     * @param given by full name, as {@code node1/sudo-password}, or by the part after the slash for all nodes that have
     *     no own
     */
    static void fill(SecretStore store, List<NodeSpec> nodes, Map<SecretRef, Secret> given) {
        given.forEach(store::put);
        for (SecretRef ref : refs(nodes)) {
            Secret shared =
                    given.get(new SecretRef(ref.name().substring(ref.name().lastIndexOf('/') + 1)));
            if (!given.containsKey(ref) && shared != null) {
                store.put(ref, shared);
            }
        }
    }

    /**
     * What the user lets the keychain of this computer keep, for what is not given; a keychain that says nothing is
     * told of, and stops nobody.
     */
    static void recall(Workbench bench, ClusterDraft plan, Terminal terminal) throws InterruptedException {
        try {
            Map<SecretRef, Secret> kept = Passwords.recalled(
                    bench.keychain().read(plan.name().strip()).orElse(Map.of()), plan);
            kept.keySet().removeAll(bench.secrets().given().keySet());
            kept.forEach(bench.secrets()::recall);
        } catch (ProblemException e) {
            terminal.problem(e.problem());
        }
    }

    /**
     * Machines that a run has reached get their passwords again, too, where the keychain keeps them for this cluster.
     */
    static void keep(Workbench bench, ClusterSpec spec, ClusterDraft plan, Terminal terminal)
            throws InterruptedException {
        Map<SecretRef, Secret> given = new HashMap<>(bench.secrets().given());
        if (spec.platform() == null) {
            // no kit has proved it, and one that comes later would be written with it
            given.remove(SecretRef.recoveryPassphrase());
        }
        try {
            Optional<Map<SecretRef, Secret>> kept =
                    bench.keychain().read(plan.name().strip());
            if (kept.isPresent()) {
                Map<SecretRef, Secret> all = Passwords.recalled(kept.get(), plan);
                all.putAll(given);
                Map<SecretRef, Secret> now = Passwords.toKeep(all, plan);
                if (!now.equals(kept.get())) {
                    bench.keychain().keep(plan.name().strip(), now);
                }
            }
        } catch (ProblemException e) {
            terminal.problem(e.problem());
        }
    }

    private static Set<SecretRef> refs(List<NodeSpec> nodes) {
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
