// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.platform.MoreCopies;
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
import dev.hearth.node.RestoreMark;
import dev.hearth.port.ShellWords;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.EndedRestore;
import dev.hearth.recipe.shared.Foreign;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.ServerTokens;
import dev.hearth.recipe.shared.Standing;
import dev.hearth.recipe.shared.StepIds;
import dev.hearth.recipe.shared.Strangers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds out which servers have the cluster already. Only when every planned server says that it has none does one
 * begin: a server that could not be looked at may have it, and a cluster that begins twice is two clusters
 * (docs/adr/0018). Acting takes away the marks of a restore that has ended, and has servers that moved put etcd's data
 * aside, so that they join anew.
 */
final class StandingStep implements Step, Scripted {
    private final ClusterSpec spec;
    private final Ports ports;

    StandingStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                StepIds.STANDING,
                "k3s",
                Patience.upTo(Duration.ofSeconds(60), Duration.ofSeconds(1), K3sPaths.DATA),
                spec.servers().stream()
                        .map(node -> Edge.settled(StepIds.facts(node), "facts"))
                        .toList());
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        List<NodeSpec> ended = EndedRestore.marked(spec, context);
        if (!ended.isEmpty() && !context.acted()) {
            return EndedRestore.left(ended);
        }
        Optional<Problem> unfinished = !ended.isEmpty()
                ? Optional.empty()
                : spec.servers().stream()
                        .map(node -> k3s(context, node)
                                .flatMap(NodeFacts.ExistingK3s::restore)
                                .map(mark -> unfinished(node, mark)))
                        .flatMap(Optional::stream)
                        .findFirst();
        if (unfinished.isPresent()) {
            return new Probe.Impossible(unfinished.get());
        }
        List<NodeSpec> all = having(context);
        if (all.isEmpty()) {
            return bare(context);
        }
        Moved moved = Moved.of(spec, ports, context);
        List<NodeSpec> members = staying(all, context);
        Optional<Problem> lost = moved.lost(
                all.size()
                        + (int) spec.servers().stream()
                                .filter(node -> k3s(context, node).isEmpty())
                                .count(),
                members,
                context);
        if (lost.isPresent()) {
            return new Probe.Impossible(lost.get());
        }
        NodeSpec lead = members.stream()
                .filter(node ->
                        k3s(context, node).filter(NodeFacts.ExistingK3s::active).isPresent())
                .findFirst()
                .orElse(members.getFirst());
        Optional<Problem> split = Foreign.among(spec, all, context);
        if (split.isPresent()) {
            return new Probe.Impossible(split.get());
        }
        Optional<Problem> unsaid = Adopted.unsaid(spec, members, ports);
        if (unsaid.isPresent()) {
            return new Probe.Impossible(unsaid.get());
        }
        if (!moved.servers().isEmpty()) {
            return moved.drift(context);
        }
        Outputs outputs = moved.resigned().with(Keys.STANDING, new Standing(lead, true));
        if (!members.contains(spec.firstServer())) {
            Optional<Outputs> tokens = ServerTokens.of(ports.shell(lead));
            if (tokens.isEmpty()) {
                return Probe.needed(lead.name() + " " + K3sPaths.TOKEN + " absent");
            }
            outputs = outputs.and(tokens.get());
        }
        return new Probe.Satisfied(outputs, members.stream().map(NodeSpec::name).collect(Collectors.joining(", ")));
    }

    private List<NodeSpec> having(StepContext context) {
        return spec.servers().stream()
                .filter(node -> k3s(context, node).filter(k3s -> has(node, k3s)).isPresent())
                .toList();
    }

    /** Of those that have the cluster, the ones that are where it knows them. */
    private static List<NodeSpec> staying(List<NodeSpec> members, StepContext context) {
        return members.stream()
                .filter(node ->
                        context.require(Keys.facts(node.name())).movedFrom(node).isEmpty())
                .toList();
    }

    /**
     * Whether a server has the cluster. Other hands may have put the data into a database outside; then k3s that runs
     * is sign enough.
     */
    private static boolean has(NodeSpec node, NodeFacts.ExistingK3s k3s) {
        return k3s.serverData() || (node.adopted() && k3s.active());
    }

    /**
     * Servers with old data beside one with restored data would be two clusters: nothing is started before the restore
     * has ended.
     */
    private static Problem unfinished(NodeSpec node, RestoreMark mark) {
        return Problem.blocking(ProblemCode.RESTORE_UNFINISHED, Map.of("node", node.name(), "name", mark.snapshot()));
    }

    /** Nobody is known to have the cluster. */
    private Probe bare(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec first = spec.firstServer();
        if (k3s(context, first).isEmpty()) {
            return new Probe.Impossible(Problem.blocking(ProblemCode.CLUSTER_NOT_FOUND, Map.of("node", first.name())));
        }
        if (spec.platform() != null
                && spec.platform().highAvailability()
                && spec.nodes().size() < MoreCopies.NODES) {
            return new Probe.Impossible(Problem.blocking(
                    ProblemCode.HIGH_AVAILABILITY_NODES,
                    Map.of("nodes", String.valueOf(spec.nodes().size()))));
        }
        spec.servers().forEach(node -> context.rely(StepIds.facts(node)));
        String vip = spec.addresses().vip().toString();
        Optional<String> mac = Strangers.at(spec.addresses().vip(), spec, first, ports);
        return mac.isPresent()
                ? new Probe.Impossible(Problem.blocking(ProblemCode.VIP_TAKEN, Map.of("vip", vip, "mac", mac.get())))
                : new Probe.Satisfied(
                        Outputs.of(Keys.STANDING, new Standing(first, false))
                                .with(Keys.AGENT_TOKEN, ServerTokens.fresh()),
                        "none, " + vip + " free");
    }

    @Override
    public void script(Script script) {
        String first = spec.firstServer().name();
        script.line("begins_only "
                + ShellWords.readable(
                        spec.servers().stream().map(NodeSpec::name).toArray()));
        Strangers.refuse(
                script, "begun " + ShellWords.readable(first), spec.addresses().vip(), spec);
        script.note("what agents join with; no server joins with it");
        script.line("agent_token=$(agent_password " + ShellWords.readable(first) + ")");
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        // A missing token needs no act: k3s writes it.
        EndedRestore.forget(EndedRestore.marked(spec, context), ports);
        List<NodeSpec> staying = staying(having(context), context);
        if (!staying.isEmpty()) {
            Moved.of(spec, ports, context).resign(spec, staying.getFirst(), ports, context);
        }
    }

    private static Optional<NodeFacts.ExistingK3s> k3s(StepContext context, NodeSpec node) {
        return context.find(Keys.facts(node.name())).map(NodeFacts::k3s);
    }
}
