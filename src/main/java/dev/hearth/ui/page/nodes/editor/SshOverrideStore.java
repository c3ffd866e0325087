// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.secret.Secret;
import dev.hearth.ui.page.nodes.ssh.NodeSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Holds per-node state outside the draft: secrets, and SSH overrides that are set aside while the node uses the
 * defaults. Both are stored by index and move with their node when indexes change.
 */
final class SshOverrideStore {
    private final NodeSecrets secrets;
    private final List<Stash> stashes = new ArrayList<>();
    /** The state of removed nodes, in case they are restored. */
    private final Map<Node, RemovedNode> removedNodes = new HashMap<>();

    SshOverrideStore(NodeSecrets secrets) {
        this.secrets = secrets;
    }

    /**
     * The SSH overrides of a node that are set aside while it uses the defaults.
     *
     * @param shown whether the override fields are shown, even if they are empty
     */
    private record Stash(boolean shown, Ssh ssh, Map<NodeSecrets.Kind, Secret> secrets) {
        static final Stash NONE = new Stash(false, Ssh.empty(), Map.of());
    }

    private record RemovedNode(Stash stash, Map<NodeSecrets.Kind, Secret> secrets) {}

    boolean hasOverrides(int index, Node node) {
        return stashAt(index).shown()
                || secrets.hasOverrides(index)
                || !node.ssh().equals(Ssh.empty());
    }

    /**
     * Switches a node between overrides and defaults.
     *
     * @return the node's new SSH settings
     */
    Ssh setOverriding(int index, boolean enabled, Ssh current) {
        Stash before = stashAt(index);
        stashes.set(
                index,
                enabled
                        ? new Stash(true, Ssh.empty(), Map.of())
                        : new Stash(false, current, secrets.replace(index, Map.of())));
        if (enabled) {
            var _ = secrets.replace(index, before.secrets());
        }
        return enabled ? before.ssh() : Ssh.empty();
    }

    void onRemoved(int index, Node node) {
        removedNodes.put(node, new RemovedNode(stashAt(index), secrets.replace(index, Map.of())));
        stashes.remove(index);
        secrets.onNodeRemoved(index);
    }

    /**
     * Adjusts the indexes after the node list changed. Nodes that are the same at the start and at the end of both
     * lists keep their state; those in between count as removed and inserted.
     */
    void onNodesChanged(List<Node> previous, List<Node> updated) {
        int commonPrefix = 0;
        while (commonPrefix < Math.min(previous.size(), updated.size())
                && previous.get(commonPrefix).equals(updated.get(commonPrefix))) {
            commonPrefix++;
        }
        int commonSuffix = 0;
        while (commonSuffix < Math.min(previous.size(), updated.size()) - commonPrefix
                && previous.get(previous.size() - 1 - commonSuffix)
                        .equals(updated.get(updated.size() - 1 - commonSuffix))) {
            commonSuffix++;
        }
        if (previous.size() == updated.size()) {
            IntStream.range(commonPrefix, updated.size() - commonSuffix)
                    .forEach(index -> onSettingsChanged(
                            index, previous.get(index).ssh(), updated.get(index).ssh()));
            return;
        }
        for (int index = previous.size() - commonSuffix - 1; index >= commonPrefix; index--) {
            onRemoved(index, previous.get(index));
        }
        for (int index = commonPrefix; index < updated.size() - commonSuffix; index++) {
            onInserted(index, updated.get(index));
        }
    }

    /** When a node's overrides are restored, also restores the secrets that were set aside with them. */
    private void onSettingsChanged(int index, Ssh previous, Ssh updated) {
        boolean enabled = previous.equals(Ssh.empty());
        if (enabled != updated.equals(Ssh.empty())) {
            var _ = setOverriding(index, enabled, previous);
        }
    }

    /** Discards everything when another cluster is opened. */
    void clear() {
        stashes.clear();
        removedNodes.clear();
    }

    private void onInserted(int index, Node node) {
        RemovedNode restored =
                Optional.ofNullable(removedNodes.remove(node)).orElse(new RemovedNode(Stash.NONE, Map.of()));
        stashAt(index);
        stashes.add(index, restored.stash());
        secrets.onNodeInserted(index);
        var _ = secrets.replace(index, restored.secrets());
    }

    private Stash stashAt(int index) {
        while (stashes.size() <= index) {
            stashes.add(Stash.NONE);
        }
        return stashes.get(index);
    }
}
