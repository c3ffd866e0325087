// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.node.SnapshotCommands;
import dev.hearth.recipe.controlplane.Restart;
import dev.hearth.recipe.controlplane.ServerConfig;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Starts k3s on a server without data, and waits until it is a full member of the restored cluster; the restored server
 * is one. Agents went on, but the snapshot may be from before they joined.
 */
final class RejoinStep implements Step {
    private final ClusterSpec spec;
    private final NodeSpec node;
    private final StepId before;
    private final Ports ports;
    private final Restart service;

    /** @param before whose turn is earlier: etcd takes one learner */
    RejoinStep(ClusterSpec spec, NodeSpec node, StepId before, Ports ports) {
        this.spec = spec;
        this.node = node;
        this.before = before;
        this.ports = ports;
        this.service = new Restart(spec, node, ports);
    }

    @Override
    public StepInfo info() {
        List<Edge> edges = node.role() == Role.SERVER
                ? List.of(Edge.hard(before, "learner"))
                : List.of(Edge.hard(before, "api"), Edge.hard(StepIds.facts(node), "facts"));
        return new StepInfo(
                SnapshotIds.rejoin(node),
                SnapshotIds.COMPONENT,
                node.name(),
                edges,
                service.locks(),
                Patience.upTo(
                        Duration.ofMinutes(8), Duration.ofSeconds(30), "Node " + node.name() + " of " + spec.name()));
    }

    /** The snapshot's Nodes may say Ready of servers that have not joined yet: each is asked itself. */
    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        if (FindSnapshotStep.bare(node, context)) {
            return Probe.satisfied("without k3s, joins by a repair");
        }
        Optional<String> missing =
                outdated(context) ? Optional.of(K3sPaths.CONFIG + " has other addresses") : service.missing(context);
        return missing.<Probe>map(why ->
                        Probe.needed(why, new Change(Change.Verb.JOIN, service.unit() + ".service", node.name())))
                .orElseGet(() ->
                        Probe.satisfied(node.role() == Role.SERVER ? "Ready=True EtcdIsVoter=True" : "Ready=True"));
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        if (node.role() == Role.SERVER) {
            ports.shell(node).done(SnapshotCommands.start(service.unit()));
        } else if (outdated(context)) {
            NodeShell shell = ports.shell(node);
            ServerConfig.configure(spec, node, shell, context);
            shell.restart(service.unit());
        } else {
            service.start(context);
        }
    }

    /**
     * An agent goes on looking for the cluster where it was; a server got its configuration when its data was put
     * aside.
     */
    private boolean outdated(StepContext context) throws ProblemException, InterruptedException {
        return node.role() == Role.AGENT && !ServerConfig.configured(spec, node, ports.shell(node), context);
    }
}
