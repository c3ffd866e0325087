// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RestoreMark;
import dev.hearth.node.SnapshotCommands;
import dev.hearth.recipe.controlplane.ServerConfig;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Makes the server that has the snapshot the only member of the cluster, with the snapshot's content. k3s puts what was
 * there aside.
 */
final class ResetStep implements Step {
    /** On a file system that is gone with the power: it has the token. */
    private static final String CONFIG = "/run/hearth/reset.yaml";

    private final ClusterSpec spec;
    private final String snapshot;
    private final List<Edge> edges;
    private final Ports ports;

    ResetStep(ClusterSpec spec, String snapshot, List<Edge> edges, Ports ports) {
        this.spec = spec;
        this.snapshot = snapshot;
        this.edges = List.copyOf(edges);
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                SnapshotIds.RESET,
                SnapshotIds.COMPONENT,
                new Patience(
                        "k3s server --cluster-reset",
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(2),
                        3),
                edges);
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec source = context.require(SnapshotIds.SOURCE);
        return RestoreMark.on(ports.shell(source))
                        .filter(context.require(SnapshotIds.MARK).restored()::equals)
                        .isPresent()
                ? Probe.satisfied(source.name() + " has " + snapshot)
                : new Probe.Needed(
                        source.name() + " has its own data",
                        List.of(new Change(Change.Verb.CHANGE, "etcd := " + snapshot, source.name())));
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec source = context.require(SnapshotIds.SOURCE);
        NodeShell shell = ports.shell(source);
        RestoreMark mark = context.require(SnapshotIds.MARK);
        shell.write(CONFIG, "0600", ServerConfig.alone(spec, source, context).render());
        String file = snapshot.equals(Snapshot.now(source.name())) ? "" : K3sPaths.SNAPSHOTS + "/" + snapshot;
        try {
            shell.done(SnapshotCommands.reset(
                    CONFIG, file, mark.restored().text(), mark.resetting().text()));
        } catch (ProblemException e) {
            if (e.problem().code() != ProblemCode.COMMAND_FAILED) {
                throw e;
            }
            throw Problem.blocking(ProblemCode.SNAPSHOT_REFUSED, Map.of("name", snapshot, "node", source.name()))
                    .detail(e.problem().detail())
                    .asException();
        }
    }
}
