// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.port.NodeStatus;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Outsiders;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Asks the cluster whether it has nodes that this plan has not, as another computer may have added: they would keep k3s
 * and its data, with no cluster around them. A cluster that does not answer any more, as one that is half uninstalled,
 * keeps nobody from going on.
 */
final class OthersStep implements Step {
    private final ClusterSpec spec;
    private final Ports ports;

    OthersStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                RemovalIds.OTHERS,
                RemovalIds.COMPONENT,
                Patience.none("Node"),
                spec.servers().stream()
                        .map(node -> Edge.settled(StepIds.facts(node), "facts"))
                        .toList());
    }

    @Override
    public Probe probe(StepContext context) throws InterruptedException {
        Optional<List<NodeStatus>> found = Optional.empty();
        try {
            found = Outsiders.nodes(spec, ports, context);
        } catch (ProblemException e) {
            context.log(String.valueOf(e.getMessage()));
        }
        return found.map(nodes -> Outsiders.problem(nodes, spec.nodes())
                        .<Probe>map(Probe.Impossible::new)
                        .orElseGet(() -> Probe.satisfied(nodes.size() + " nodes, all in the plan")))
                .orElseGet(() -> Probe.satisfied("no server says which nodes there are: not known beside "
                        + spec.nodes().stream().map(NodeSpec::name).collect(Collectors.joining(", "))));
    }

    @Override
    public void act(StepContext context) {
        // Asking changes nothing.
    }
}
