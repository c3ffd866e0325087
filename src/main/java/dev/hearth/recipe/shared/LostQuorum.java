// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.Network;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Why an API is not ready though k3s runs: without a majority of etcd no server answers, and no waiting helps. */
public final class LostQuorum {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int API = 6443;

    private LostQuorum() {}

    /**
     * For an API that was found not to be ready. A server without k3s may be one that has yet to join; where the
     * cluster's kubeconfig is kept here, it was built before, and the server is a member that lost its disk.
     *
     * @param spec with all servers that are members
     * @return QUORUM_LOST (Retry.SOON: a server may be on its way); empty when a majority runs, or none at all
     */
    public static Optional<Problem> of(ClusterSpec spec, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        boolean built = ports.kubeconfigs().authority(ports.kubeconfig()).isPresent();
        List<NodeSpec> servers = spec.servers().stream()
                .filter(server -> built
                        || context.find(Keys.facts(server.name()))
                                .filter(facts -> facts.k3s().authority().isEmpty())
                                .isEmpty())
                .toList();
        List<Boolean> run = SideBySide.all(servers, server -> runs(server, ports, context));
        List<String> missing = IntStream.range(0, servers.size())
                .filter(i -> !run.get(i))
                .mapToObj(i -> servers.get(i).name())
                .toList();
        Quorum quorum = new Quorum(servers.size());
        int up = servers.size() - missing.size();
        return up == 0 || quorum.spare(up) >= 0
                ? Optional.empty()
                : Optional.of(Problem.blocking(
                                ProblemCode.QUORUM_LOST,
                                Map.of(
                                        "nodes",
                                        String.join(", ", missing),
                                        "up",
                                        String.valueOf(up),
                                        "servers",
                                        String.valueOf(servers.size()),
                                        "majority",
                                        String.valueOf(quorum.majority())))
                        .retry(Retry.SOON));
    }

    /** The same in the place of what came of asking the API, when it is the reason. */
    public static ProblemException behind(ProblemException silence, ClusterSpec spec, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        return silence.problem().code() == ProblemCode.API_UNREACHABLE
                ? of(spec, ports, context).map(Problem::asException).orElse(silence)
                : silence;
    }

    /** One that this run could not look at is not asked by SSH again. One that has moved waits for its old address. */
    private static boolean runs(NodeSpec server, Ports ports, StepContext context) throws InterruptedException {
        Optional<NodeFacts> facts = context.find(Keys.facts(server.name()));
        if (facts.flatMap(found -> found.movedFrom(server)).isPresent()) {
            return false;
        }
        if (facts.isEmpty()) {
            return ports.network().tcp(server.address(), API, PATIENCE).state() == Network.Reach.State.OPEN;
        }
        try {
            return ports.shell(server).unit(K3sPaths.SERVER_UNIT).started();
        } catch (ProblemException e) {
            return false;
        }
    }
}
