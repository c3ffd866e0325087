// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Which of the secrets that were given are worth keeping, as whose, and who gets them again. */
public final class Passwords {
    /** Beside the secrets, and none: who they were given for. A plan of the same name may speak of others by now. */
    private static final SecretRef RECIPIENTS = new SecretRef("recipients");

    private static final List<String> OF_NODES = List.of("ssh-password", "sudo-password", "key-passphrase");

    private Passwords() {}

    /** What is the same on every node is kept once, for all: so a node that is added later has it too. */
    public static Map<SecretRef, Secret> toKeep(Map<SecretRef, Secret> given, ClusterDraft plan) {
        List<String> nodes =
                ClusterDrafts.nodes(plan).stream().map(NodeSpec::name).toList();
        Map<SecretRef, Secret> kept = new HashMap<>(given);
        // Needed once: for a new cluster, and for the kit that was checked.
        kept.remove(SecretRef.restorePassphrase());
        kept.remove(SecretRef.checkPassphrase());
        for (String kind : OF_NODES) {
            List<Secret> own = nodes.stream()
                    .map(node -> given.get(new SecretRef(node + "/" + kind)))
                    .filter(Objects::nonNull)
                    .toList();
            if (!own.isEmpty() && own.size() == nodes.size() && own.stream().allMatch(own.getFirst()::equals)) {
                nodes.forEach(node -> kept.remove(new SecretRef(node + "/" + kind)));
                kept.put(new SecretRef(kind), own.getFirst());
            }
        }
        Set<String> recipients = new TreeSet<>(List.of(git(plan), dns(plan)));
        ClusterDrafts.nodes(plan).forEach(node -> recipients.addAll(machines(node)));
        kept.put(RECIPIENTS, Secret.of(String.join("\n", recipients)));
        return kept;
    }

    /**
     * Of what was kept, all that the plan sends to nobody else than before. What opens files of this computer goes
     * nowhere.
     */
    public static Map<SecretRef, Secret> recalled(Map<SecretRef, Secret> kept, ClusterDraft plan) {
        Map<SecretRef, Secret> recalled = new HashMap<>(kept);
        Secret before = recalled.remove(RECIPIENTS);
        if (before == null) {
            // An entry from when nobody wrote them down; the next one that is kept has them.
            return recalled;
        }
        Set<String> recipients = new HashSet<>(Arrays.asList(before.revealText().split("\n")));
        if (!recipients.contains(git(plan))) {
            recalled.remove(SecretRef.gitToken());
        }
        if (!recipients.contains(dns(plan))) {
            recalled.remove(SecretRef.dnsCredential());
        }
        List<NodeSpec> nodes = ClusterDrafts.nodes(plan);
        if (!nodes.stream().allMatch(node -> recipients.containsAll(machines(node)))) {
            for (String kind : List.of("ssh-password", "sudo-password")) {
                Secret shared = recalled.remove(new SecretRef(kind));
                for (NodeSpec node : nodes) {
                    SecretRef own = new SecretRef(node.name() + "/" + kind);
                    if (!recipients.containsAll(machines(node))) {
                        recalled.remove(own);
                    } else if (shared != null) {
                        recalled.putIfAbsent(own, shared);
                    }
                }
            }
        }
        return recalled;
    }

    private static String git(ClusterDraft plan) {
        return "git " + new GitTarget.Https(plan.platform().git().place().strip(), "", "").host();
    }

    private static String dns(ClusterDraft plan) {
        return "dns " + plan.platform().certificates().provider().strip();
    }

    /** The machine, and those on the way to it. */
    private static Set<String> machines(NodeSpec node) {
        Set<String> machines = new HashSet<>();
        for (SshAccess access = node.access(); access != null; access = access.jump()) {
            machines.add("node " + access.host());
        }
        return machines;
    }
}
