// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.NodeVolumes;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Refuses a removal that takes volumes with it, unless that was accepted: a cluster that does not say which there are
 * is not taken for one without.
 */
final class VolumesStep implements Step {
    private final ClusterSpec staying;
    private final Removal removal;
    private final Ports ports;

    VolumesStep(ClusterSpec staying, Removal removal, Ports ports) {
        this.staying = staying;
        this.removal = removal;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        NodeSpec leaving = removal.leaving();
        return NodeStepInfo.beside(
                RemovalIds.volumes(leaving),
                RemovalIds.COMPONENT,
                leaving,
                Patience.upTo(Duration.ofSeconds(30), Duration.ofSeconds(1), "PersistentVolume"),
                Edge.hard(RemovalIds.look(leaving), "facts"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        String node = removal.leaving().name();
        List<LocalVolume> volumes = AnyServer.ask(staying, ports, context, api -> NodeVolumes.of(node, api.objects()));
        if (volumes.isEmpty()) {
            return Probe.satisfied("PersistentVolumes on " + node + ": none");
        }
        String named = volumes.stream().map(LocalVolume::toString).collect(Collectors.joining("; "));
        if (removal.concessions().volumes()) {
            return Probe.satisfied("lost with " + node + ": " + named);
        }
        boolean reached = context.find(Keys.facts(node)).isPresent();
        return new Probe.Impossible(Problem.blocking(
                        reached ? ProblemCode.REMOVAL_DELETES_VOLUMES : ProblemCode.REMOVAL_LOSES_VOLUMES,
                        Map.of("node", node, "volumes", named))
                .detail(volumes.stream()
                        .map(each -> "PersistentVolume " + each.name() + ": " + each.path())
                        .collect(Collectors.joining("\n"))));
    }

    @Override
    public void act(StepContext context) {
        // Looking changes nothing.
    }
}
