// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.RestoreMark;
import dev.hearth.port.NodeStatus;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Members;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Outsiders;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Asks the cluster whether it has servers that this plan has not: nobody would stop them, and with what they have they
 * would be a second cluster at the same VIP. Where nobody answers, which is why many go back to a snapshot, it goes on.
 */
final class OtherServersStep implements Step {
    /**
     * In which etcd has a new leader, and the VIP a new holder, if there are servers enough for one; 20 to 29 s on slow
     * disks (docs/adr/0014).
     */
    private static final Duration ELECTION = Duration.ofSeconds(30);

    private final ClusterSpec spec;
    private final Ports ports;

    OtherServersStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                SnapshotIds.OTHERS,
                SnapshotIds.COMPONENT,
                Patience.upTo(Duration.ofMinutes(1), Duration.ofSeconds(1), "Node"),
                spec.servers().stream()
                        .map(server -> Edge.settled(StepIds.facts(server), "facts"))
                        .toList());
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Optional<NodeSpec> restored = spec.servers().stream()
                .filter(server -> restored(server, context))
                .findFirst();
        if (restored.isPresent()) {
            return Probe.satisfied("asked before; the Nodes are the snapshot's now, on "
                    + restored.get().name());
        }
        Optional<List<NodeStatus>> found = Outsiders.nodes(spec, ports, context)
                .map(nodes -> nodes.stream().filter(Members::etcd).toList());
        if (found.isEmpty()) {
            return context.acted()
                    ? Probe.satisfied("no server says which others there are")
                    : Probe.needed("no answer yet");
        }
        return Outsiders.problem(found.get(), spec.servers())
                .<Probe>map(Probe.Impossible::new)
                .orElseGet(() -> Probe.satisfied(found.get().size() + " servers, all in the plan"));
    }

    private static boolean restored(NodeSpec server, StepContext context) {
        return context.find(Keys.facts(server.name()))
                .flatMap(facts -> facts.k3s().restore())
                .filter(RestoreMark::isRestored)
                .isPresent();
    }

    /** One silence may be the moment in which a leader was lost; the second look counts. */
    @Override
    public void act(StepContext context) throws InterruptedException {
        context.pause(ELECTION);
    }
}
