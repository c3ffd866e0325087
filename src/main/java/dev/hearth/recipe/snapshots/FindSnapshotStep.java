// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Snapshot;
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
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RestoreMark;
import dev.hearth.recipe.controlplane.Adopted;
import dev.hearth.recipe.shared.EndedRestore;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Members;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.ServerTokens;
import dev.hearth.recipe.shared.Standing;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the server whose disk has the snapshot, or that was restored from it already. All planned servers have to be
 * there: one that came back later with what it had would be a second cluster. One without any k3s is left out: to the
 * cluster it is another machine than before, and a repair puts it in the old one's place.
 */
final class FindSnapshotStep implements Step {
    private static final int TOLD = 5;
    private final ClusterSpec spec;
    private final String name;
    private final Ports ports;

    FindSnapshotStep(ClusterSpec spec, String name, Ports ports) {
        this.spec = spec;
        this.name = name;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                SnapshotIds.FIND,
                SnapshotIds.COMPONENT,
                Patience.upTo(Duration.ofSeconds(30), Duration.ofSeconds(1), K3sPaths.SNAPSHOTS),
                spec.servers().stream()
                        .map(server -> Edge.settled(StepIds.facts(server), "facts"))
                        .toList());
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        String away = spec.servers().stream()
                .map(NodeSpec::name)
                .filter(server -> context.find(Keys.facts(server)).isEmpty())
                .collect(Collectors.joining(", "));
        if (!away.isEmpty()) {
            return new Probe.Impossible(Problem.blocking(ProblemCode.SNAPSHOT_SERVERS_AWAY, Map.of("nodes", away)));
        }
        List<NodeSpec> ended = EndedRestore.marked(spec, context);
        if (!ended.isEmpty() && !context.acted()) {
            return EndedRestore.left(ended);
        }
        Optional<NodeSpec> source = Optional.empty();
        Optional<RestoreMark> mark = Optional.empty();
        List<String> found = new ArrayList<>();
        List<NodeSpec> bare =
                spec.servers().stream().filter(server -> bare(server, context)).toList();
        List<NodeSpec> members =
                spec.servers().stream().filter(each -> !bare.contains(each)).toList();
        Optional<Problem> unsaid = Adopted.unsaid(spec, members, ports);
        if (unsaid.isPresent()) {
            return new Probe.Impossible(unsaid.get());
        }
        for (NodeSpec server : members) {
            NodeShell shell = ports.shell(server);
            List<Snapshot> there = shell.snapshots();
            found.addAll(there.reversed().stream()
                    .filter(each -> each.by() != Snapshot.By.NOW)
                    .map(Snapshot::name)
                    .toList());
            boolean listed = there.stream().map(Snapshot::name).anyMatch(name::equals);
            Optional<RestoreMark> own =
                    RestoreMark.on(shell).filter(each -> each.snapshot().equals(name) && !each.isCleared());
            if (listed && own.isPresent() && own.get().isRestored() && stoppedSince(own.get(), context)) {
                own = Optional.empty();
            }
            boolean restored = own.filter(RestoreMark::isRestored).isPresent();
            if (restored || (source.isEmpty() && listed)) {
                source = Optional.of(server);
                mark = own;
            }
            if (restored) {
                break;
            }
        }
        if (source.isEmpty()) {
            return new Probe.Impossible(Problem.blocking(
                    ProblemCode.SNAPSHOT_NOT_FOUND,
                    Map.of(
                            "name",
                            name,
                            "found",
                            found.isEmpty()
                                    ? "-"
                                    : String.join(", ", found.subList(0, Math.min(TOLD, found.size()))))));
        }
        NodeSpec server = source.get();
        // k3s may still be at it, and leave the mark that it was given
        RestoreMark begun = mark.orElseGet(() -> RestoreMark.begins(name, context.now()));
        Optional<Outputs> tokens = ServerTokens.of(ports.shell(server));
        return tokens.<Probe>map(outputs -> new Probe.Satisfied(
                        outputs.with(SnapshotIds.SOURCE, server)
                                .with(SnapshotIds.MARK, begun)
                                .with(Keys.STANDING, new Standing(server, true))
                                .with(Keys.BEFORE, Members.absent(bare)),
                        name + " on " + server.name()))
                .orElseGet(() -> Probe.needed(K3sPaths.TOKEN + " absent on " + server.name()));
    }

    /**
     * Whether another restore has stopped servers that this one had started: each alone lacks the majority of those
     * that had joined, so it all begins anew. A server is enabled before it starts. One that was reset and not started
     * yet looks the same, and is reset once more.
     */
    private boolean stoppedSince(RestoreMark mark, StepContext context) throws ProblemException, InterruptedException {
        for (NodeSpec server : spec.servers()) {
            NodeFacts.ExistingK3s k3s =
                    context.require(Keys.facts(server.name())).k3s();
            boolean through = k3s.member()
                    && k3s.restore()
                            .filter(List.of(mark.restored(), mark.cleared())::contains)
                            .isPresent();
            if (through && !ports.shell(server).unit(K3sPaths.SERVER_UNIT).enabled()) {
                return true;
            }
        }
        return false;
    }

    /** Whether k3s has never run there. */
    static boolean bare(NodeSpec node, StepContext context) {
        return context.require(Keys.facts(node.name())).k3s().authority().isEmpty();
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        EndedRestore.forget(EndedRestore.marked(spec, context), ports);
    }
}
