// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Lock;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.Members;
import dev.hearth.recipe.shared.NodeObjects;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the Nodes of servers that the snapshot knows and the plan does not: they left after it was taken, are no
 * members of the restored etcd, and kube-vip would wait for a pod on each. Agents that are not in the plan are
 * somebody's, and in nobody's way.
 */
final class UnplannedServersStep implements Step {
    private final ClusterSpec spec;
    private final StepId before;
    private final Ports ports;

    /** @param before with which the last planned server is a member */
    UnplannedServersStep(ClusterSpec spec, StepId before, Ports ports) {
        this.spec = spec;
        this.before = before;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return new StepInfo(
                SnapshotIds.UNPLANNED,
                SnapshotIds.COMPONENT,
                null,
                List.of(Edge.hard(before, "members")),
                Set.of(Lock.CLUSTER_MEMBERSHIP),
                Patience.upTo(Duration.ofMinutes(3), Duration.ofSeconds(2), "Node"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        List<String> names = unplanned(context);
        return names.isEmpty()
                ? Probe.satisfied("none")
                : new Probe.Needed(
                        String.join(", ", names),
                        names.stream()
                                .flatMap(UnplannedServersStep::objects)
                                .map(object -> new Change(Change.Verb.REMOVE, object.toString(), "cluster"))
                                .toList());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        for (ObjectRef object : unplanned(context).stream()
                .flatMap(UnplannedServersStep::objects)
                .toList()) {
            context.log("delete " + object);
            AnyServer.ask(spec, ports, context, api -> {
                api.objects().delete(object);
                return object;
            });
        }
    }

    /** The password first: as long as the Node is there, this step knows of both. */
    private static Stream<ObjectRef> objects(String name) {
        return Stream.of(NodeObjects.password(name), NodeObjects.node(name));
    }

    private List<String> unplanned(StepContext context) throws ProblemException, InterruptedException {
        Set<String> planned = spec.nodes().stream().map(NodeSpec::name).collect(Collectors.toSet());
        return AnyServer.ask(spec, ports, context, ClusterApi::nodes).stream()
                .filter(Members::etcd)
                .map(NodeStatus::name)
                .filter(name -> !planned.contains(name))
                .toList();
    }
}
