// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.cluster.Decisions;
import java.util.List;

/**
 * What is entered on this page and is in the draft.
 *
 * @param decisions about nodes
 */
public record Entered(Ssh ssh, List<Node> nodes, Decisions decisions) {
    /** What was decided about a machine is not about another one that has its name. */
    static Entered after(Entered was, Entered is) {
        Decisions left = is.decisions();
        for (Node node : was.nodes()) {
            if (is.nodes().stream()
                    .noneMatch(same -> same.name().strip().equals(node.name().strip())
                            && same.host().strip().equals(node.host().strip()))) {
                left = left.without(node.name().strip());
            }
        }
        return new Entered(is.ssh(), is.nodes(), left);
    }
}
