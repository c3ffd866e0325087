// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.PreflightDecisions;
import java.util.List;

/**
 * The section of the draft that the Nodes page edits, as recorded for undo.
 *
 * @param decisions the preflight findings that the user has accepted or chosen to remediate on nodes
 */
public record NodesUndoState(Ssh ssh, List<Node> nodes, PreflightDecisions decisions) {
    /**
     * Drops the preflight decisions about a machine that was removed or replaced, so that they do not apply to another
     * machine with the same name.
     */
    static NodesUndoState dropStaleDecisions(NodesUndoState previous, NodesUndoState current) {
        PreflightDecisions remaining = current.decisions();
        for (Node node : previous.nodes()) {
            if (current.nodes().stream()
                    .noneMatch(other -> other.name().strip().equals(node.name().strip())
                            && other.host().strip().equals(node.host().strip()))) {
                remaining = remaining.withoutNode(node.name().strip());
            }
        }
        return new NodesUndoState(current.ssh(), current.nodes(), remaining);
    }
}
