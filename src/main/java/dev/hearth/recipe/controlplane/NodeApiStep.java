// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Outputs;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.port.Network;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Sees that the API answers at the own address of an adopted server, where no address is shared: nobody announces it,
 * and nothing moves it.
 */
final class NodeApiStep implements Step {
    /** A busy machine answers late: one silence is none. */
    private static final List<Duration> PATIENCE = List.of(Duration.ofSeconds(2), Duration.ofSeconds(4));

    private final ClusterSpec spec;
    private final NodeSpec node;
    private final Ports ports;

    /** @param node that has the address */
    NodeApiStep(ClusterSpec spec, NodeSpec node, Ports ports) {
        this.spec = spec;
        this.node = node;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                StepIds.api(spec),
                "k3s",
                Patience.none("https://" + node.address() + ":6443/ping"),
                List.of(Edge.hard(StepIds.CREDENTIALS, "api")));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Ipv4 address = node.address();
        for (Duration patience : PATIENCE) {
            if (ports.network()
                    .api(address, patience)
                    .filter(Network.ApiAnswer::pong)
                    .isPresent()) {
                return new Probe.Satisfied(Outputs.of(Keys.VIP, address), address + " pong, " + node.name());
            }
        }
        return new Probe.Impossible(Problem.blocking(
                ProblemCode.API_NODE_SILENT, Map.of("node", node.name(), "address", address.toString())));
    }

    @Override
    public void act(StepContext context) {
        // Other hands set the server up: it is only looked at.
    }
}
