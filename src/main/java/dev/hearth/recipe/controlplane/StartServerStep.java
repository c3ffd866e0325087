// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.node.UnitState;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.LostQuorum;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts k3s on the server where the cluster begins, and waits until it says that it is started. Where one runs
 * already, that will do. Where k3s was stopped on so many servers that etcd has no majority, they start together: one
 * alone would wait for the others for ever.
 */
final class StartServerStep implements Step, Scripted {
    private final ClusterSpec spec;
    private final Releases releases;
    private final Ports ports;

    StartServerStep(ClusterSpec spec, Releases releases, Ports ports) {
        this.spec = spec;
        this.releases = releases;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        List<Edge> edges = new ArrayList<>(List.of(Edge.hard(StepIds.STANDING, "standing"), first(spec.firstServer())));
        spec.servers().stream().skip(1).forEach(server -> edges.add(Edge.settled(StepIds.facts(server), "facts")));
        return NodeStepInfo.onCluster(
                StepIds.START_SERVER,
                "k3s",
                Patience.upTo(Duration.ofMinutes(5), Duration.ofSeconds(20), "systemctl show k3s"),
                edges);
    }

    @Override
    public List<Change> foreseen() {
        return List.of(
                new Change(Change.Verb.START, "k3s.service", spec.firstServer().name()));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec node = lead(context);
        NodeShell shell = ports.shell(node);
        UnitState state = shell.unit(K3sPaths.SERVER_UNIT);
        List<NodeSpec> stopped = stopped(context);
        if (state.running() && stopped.isEmpty()) {
            return Probe.satisfied(node.name() + " k3s " + state);
        }
        if (node.adopted() && !state.running()) {
            return new Probe.Impossible(Adopted.away(node, "k3s " + state));
        }
        if (node.equals(spec.firstServer()) && !state.running()) {
            context.rely(StepIds.install(node));
        }
        Optional<Problem> cause = Starting.cause(context, node, shell, state);
        Optional<Problem> lost = cause.isEmpty() && context.acted() && stopped.isEmpty()
                ? LostQuorum.of(spec, ports, context)
                : Optional.empty();
        if (lost.isPresent()) {
            return new Probe.Hindered(node.name() + " k3s " + state, lost.get());
        }
        List<Change> changes = Stream.concat(state.running() ? Stream.empty() : Stream.of(node), stopped.stream())
                .map(server -> new Change(Change.Verb.START, "k3s.service", server.name()))
                .toList();
        return cause.<Probe>map(Probe.Impossible::new)
                .orElseGet(() -> new Probe.Needed(node.name() + " k3s " + state, changes));
    }

    @Override
    public void script(Script script) {
        String first = spec.firstServer().name();
        script.run(first, NodeCommands.startUnit(K3sPaths.SERVER_UNIT));
        script.await("k3s runs on " + first, "on", first, "systemctl", "is-active", "--quiet", K3sPaths.SERVER_UNIT);
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        if (spec.servers().stream()
                .allMatch(server -> k3s(context, server)
                        .filter(k3s -> !k3s.member() && k3s.authority().isEmpty())
                        .isPresent())) {
            // A new cluster: what opened one of the same name before would make it look like another's.
            ports.kubeconfigs().putAway(ports.kubeconfig());
            if (!ports.artifacts().releases(spec.sources()).equals(releases)) {
                // Nor do the versions of that one count any more: who is cut off here goes on with these.
                ports.artifacts().settle(spec.sources(), releases);
            }
        }
        List<NodeSpec> others = stopped(context);
        ports.shell(lead(context)).start(K3sPaths.SERVER_UNIT);
        for (NodeSpec server : others) {
            context.log("start k3s on " + server.name());
            ports.shell(server).start(K3sPaths.SERVER_UNIT);
        }
    }

    /**
     * The other members whose k3s does not run, when etcd has no majority without them; otherwise their turn comes when
     * they join. A server that could not be looked at may be a member.
     */
    private List<NodeSpec> stopped(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec lead = lead(context);
        List<NodeSpec> members = spec.servers().stream()
                .filter(server ->
                        k3s(context, server).filter(k3s -> !k3s.member()).isEmpty())
                .toList();
        List<NodeSpec> stopped = new ArrayList<>();
        int up = 0;
        for (NodeSpec server : members) {
            Optional<NodeFacts.ExistingK3s> k3s = k3s(context, server);
            if (k3s.isEmpty()) {
                continue;
            }
            if (server.equals(lead)
                    || k3s.get().active()
                    || ports.shell(server).unit(K3sPaths.SERVER_UNIT).started()) {
                up++;
            } else if (!server.adopted() && k3s.get().units().contains(K3sPaths.SERVER_UNIT)) {
                stopped.add(server);
            }
        }
        return stopped.isEmpty() || new Quorum(members.size()).spare(up) >= 0 || answers(lead) ? List.of() : stopped;
    }

    /**
     * An API that is ready has its majority, whatever data lies on other servers: what a restored cluster left behind
     * must not come to life.
     */
    private boolean answers(NodeSpec lead) throws ProblemException, InterruptedException {
        Optional<Secret> kubeconfig = ports.shell(lead).kubeconfig();
        try {
            return kubeconfig.isPresent()
                    && !ports.apis()
                            .open(lead.address().toString(), kubeconfig.get())
                            .version()
                            .isEmpty();
        } catch (ProblemException e) {
            return false;
        }
    }

    private static Optional<NodeFacts.ExistingK3s> k3s(StepContext context, NodeSpec server) {
        return context.find(Keys.facts(server.name())).map(NodeFacts::k3s);
    }

    private static Edge first(NodeSpec server) {
        return server.adopted()
                ? Edge.settled(StepIds.facts(server), "unit")
                : Edge.settled(StepIds.install(server), "unit");
    }

    private static NodeSpec lead(StepContext context) {
        return context.require(Keys.STANDING).lead();
    }
}
