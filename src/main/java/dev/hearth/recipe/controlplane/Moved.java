// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Outputs;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeCommands;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.ClusterApi;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.LostQuorum;
import dev.hearth.recipe.shared.Members;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Servers that the plan gives another address than etcd's members know them by. k3s never starts again with that (its
 * pkg/etcd, "not a member of the etcd cluster"). Where the others are a majority, such a server ends and puts its data
 * aside, and joins anew like another machine in its place.
 *
 * @param resigned what those are now that have put it aside in this run
 */
record Moved(List<NodeSpec> servers, Outputs resigned) {
    /** In which the others start and have a leader, when all come back with the power. */
    private static final Duration ELECTION = Duration.ofMinutes(2);

    private static final Duration BETWEEN = Duration.ofSeconds(5);

    static Moved of(ClusterSpec spec, Ports ports, StepContext context) throws ProblemException, InterruptedException {
        List<NodeSpec> moved = new ArrayList<>();
        Outputs resigned = Outputs.none();
        for (NodeSpec server : spec.servers()) {
            if (from(server, context).isEmpty()) {
                continue;
            }
            NodeFacts now = context.acted()
                    ? ports.shell(server).facts(spec.addresses().vip())
                    : context.require(Keys.facts(server.name()));
            if (now.movedFrom(server).isPresent()) {
                moved.add(server);
            } else {
                resigned = resigned.with(Keys.facts(server.name()), now);
            }
        }
        return new Moved(List.copyOf(moved), resigned);
    }

    private static Optional<String> from(NodeSpec server, StepContext context) {
        return context.find(Keys.facts(server.name())).flatMap(facts -> facts.movedFrom(server));
    }

    /**
     * Why they cannot join anew: nobody is left to be joined.
     *
     * @param members servers that have the cluster, or may have it
     * @param staying those of them that are known to be where they were
     */
    Optional<Problem> lost(int members, List<NodeSpec> staying, StepContext context) {
        if (servers.isEmpty() || (!staying.isEmpty() && new Quorum(members).spare(members - servers.size()) >= 0)) {
            return Optional.empty();
        }
        NodeSpec one = (staying.isEmpty() ? servers : staying).getFirst();
        return Optional.of(Problem.blocking(
                        ProblemCode.SERVERS_MOVED,
                        Map.of(
                                "node",
                                one.name(),
                                "found",
                                known(context),
                                "required",
                                servers.stream()
                                        .map(server -> server.name() + " " + server.address())
                                        .collect(Collectors.joining(", "))))
                .retry(Retry.AFTER_FIX));
    }

    private String known(StepContext context) {
        return servers.stream()
                .map(server -> server.name() + " " + from(server, context).orElse("?"))
                .collect(Collectors.joining(", "));
    }

    Probe drift(StepContext context) {
        return new Probe.Drifted(
                "etcd knows other addresses: " + known(context),
                servers.stream()
                        .map(server -> new Change(
                                Change.Verb.CHANGE,
                                "/var/lib/rancher/k3s/server/db/etcd put aside, joins anew",
                                server.name()))
                        .toList());
    }

    /** One after the other, each when the API takes changes without it. */
    void resign(ClusterSpec spec, NodeSpec staying, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        for (NodeSpec server : servers) {
            Optional<Problem> hindrance = hindrance(server, spec, staying, ports, context);
            for (Duration waited = Duration.ZERO; hindrance.isPresent(); waited = waited.plus(BETWEEN)) {
                if (waited.compareTo(ELECTION) >= 0) {
                    throw hindrance.get().asException();
                }
                context.progress(
                        (double) waited.toSeconds() / ELECTION.toSeconds(),
                        hindrance.get().code().id());
                context.pause(BETWEEN);
                hindrance = hindrance(server, spec, staying, ports, context);
            }
            context.log("put the etcd data of " + server.name() + " aside");
            ports.shell(server).done(NodeCommands.resign(K3sPaths.SERVER_UNIT));
        }
    }

    private static Optional<Problem> hindrance(
            NodeSpec server, ClusterSpec spec, NodeSpec staying, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        Secret kubeconfig = ports.shell(staying).kubeconfig().orElse(Secret.of(""));
        try {
            Members members = Members.of(AnyServer.ask(spec, ports, kubeconfig, ClusterApi::nodes), server, ports);
            return members.canEndFirst()
                    ? Optional.empty()
                    : Optional.of(Problem.blocking(
                            ProblemCode.QUORUM_LOST,
                            Map.of(
                                    "nodes",
                                    String.join(", ", members.othersAway()),
                                    "up",
                                    String.valueOf(members.upAfter()),
                                    "servers",
                                    String.valueOf(members.now().servers()),
                                    "majority",
                                    String.valueOf(members.now().majority()))));
        } catch (ProblemException e) {
            return Optional.of(LostQuorum.behind(e, spec, ports, context).problem());
        }
    }
}
