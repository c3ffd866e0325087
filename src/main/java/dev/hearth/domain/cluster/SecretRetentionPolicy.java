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

/**
 * Decides which secrets are stored in the keychain, under which names, and to which recipients they may be sent later.
 * A recipient is a node, a jump host, the Git host or the DNS provider.
 */
public final class SecretRetentionPolicy {
    /**
     * A non-secret entry that lists the recipients the secrets were entered for. A plan with the same name may later
     * refer to other hosts.
     */
    private static final SecretRef RECIPIENTS = new SecretRef("recipients");

    private static final List<String> NODE_SECRET_KINDS = List.of("ssh-password", "sudo-password", "key-passphrase");

    private SecretRetentionPolicy() {}

    /**
     * Returns the secrets to store. A value that is the same on every node is stored once as a shared value, so that it
     * also applies to nodes added later.
     */
    public static Map<SecretRef, Secret> selectForStorage(Map<SecretRef, Secret> provided, ClusterDraft plan) {
        List<String> nodes = ClusterDraftValidator.parseNodes(plan).stream()
                .map(NodeSpec::name)
                .toList();
        Map<SecretRef, Secret> stored = new HashMap<>(provided);
        // These passphrases are needed only once: one to restore keys into a new cluster, and the other to verify a
        // recovery kit.
        stored.remove(SecretRef.restorePassphrase());
        stored.remove(SecretRef.checkPassphrase());
        for (String kind : NODE_SECRET_KINDS) {
            List<Secret> perNode = nodes.stream()
                    .map(node -> provided.get(new SecretRef(node + "/" + kind)))
                    .filter(Objects::nonNull)
                    .toList();
            if (!perNode.isEmpty()
                    && perNode.size() == nodes.size()
                    && perNode.stream().allMatch(perNode.getFirst()::equals)) {
                nodes.forEach(node -> stored.remove(new SecretRef(node + "/" + kind)));
                stored.put(new SecretRef(kind), perNode.getFirst());
            }
        }
        Set<String> recipients = new TreeSet<>(List.of(gitRecipient(plan), dnsRecipient(plan)));
        ClusterDraftValidator.parseNodes(plan).forEach(node -> recipients.addAll(nodeRecipients(node)));
        stored.put(RECIPIENTS, Secret.of(String.join("\n", recipients)));
        return stored;
    }

    /**
     * Returns the stored secrets that the plan would send only to their original recipients. Secrets that decrypt local
     * files are always returned, because they are never sent anywhere.
     */
    public static Map<SecretRef, Secret> selectForReuse(Map<SecretRef, Secret> stored, ClusterDraft plan) {
        Map<SecretRef, Secret> reusable = new HashMap<>(stored);
        Secret storedRecipients = reusable.remove(RECIPIENTS);
        if (storedRecipients == null) {
            // An older entry without a recipient list. The list is added the next time the secrets are stored.
            return reusable;
        }
        Set<String> recipients =
                new HashSet<>(Arrays.asList(storedRecipients.revealText().split("\n")));
        if (!recipients.contains(gitRecipient(plan))) {
            reusable.remove(SecretRef.gitToken());
        }
        if (!recipients.contains(dnsRecipient(plan))) {
            reusable.remove(SecretRef.dnsCredential());
        }
        List<NodeSpec> nodes = ClusterDraftValidator.parseNodes(plan);
        if (!nodes.stream().allMatch(node -> recipients.containsAll(nodeRecipients(node)))) {
            for (String kind : List.of("ssh-password", "sudo-password")) {
                Secret shared = reusable.remove(new SecretRef(kind));
                for (NodeSpec node : nodes) {
                    SecretRef nodeRef = new SecretRef(node.name() + "/" + kind);
                    if (!recipients.containsAll(nodeRecipients(node))) {
                        reusable.remove(nodeRef);
                    } else if (shared != null) {
                        reusable.putIfAbsent(nodeRef, shared);
                    }
                }
            }
        }
        return reusable;
    }

    private static String gitRecipient(ClusterDraft plan) {
        return "git " + new GitTarget.Https(plan.platform().git().location().strip(), "", "").host();
    }

    private static String dnsRecipient(ClusterDraft plan) {
        return "dns " + plan.platform().certificates().provider().strip();
    }

    /** Returns the node's host and its jump hosts. */
    private static Set<String> nodeRecipients(NodeSpec node) {
        Set<String> recipients = new HashSet<>();
        for (SshAccess access = node.access(); access != null; access = access.jump()) {
            recipients.add("node " + access.host());
        }
        return recipients;
    }
}
