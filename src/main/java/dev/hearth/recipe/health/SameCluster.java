// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.recipe.shared.Foreign;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.SideBySide;
import java.util.Optional;

/**
 * Whether the planned machines still are those of the cluster: a run would leave one out that is not, and go on with
 * the others.
 */
public final class SameCluster {
    private SameCluster() {}

    /**
     * Asks all machines. One that is off is no reason to refuse anything: what that means, each run says itself.
     *
     * @throws ProblemException SSH_HOST_KEY_CHANGED, NODE_FOREIGN_K3S, SERVER_BEGAN_ANEW, CLUSTER_IS_ANOTHER
     */
    public static void require(ClusterSpec spec, Ports ports) throws ProblemException, InterruptedException {
        Optional<Problem> other = SideBySide.all(spec.nodes(), node -> other(spec, node, ports)).stream()
                .flatMap(Optional::stream)
                .findFirst();
        if (other.isPresent()) {
            throw other.get().asException();
        }
    }

    private static Optional<Problem> other(ClusterSpec spec, NodeSpec node, Ports ports) throws InterruptedException {
        try {
            return Foreign.problem(
                    spec, node, ports.shell(node).facts(spec.addresses().vip()), ports);
        } catch (ProblemException e) {
            return Optional.of(e.problem()).filter(problem -> problem.code() == ProblemCode.SSH_HOST_KEY_CHANGED);
        }
    }
}
