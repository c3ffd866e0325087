// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.DeprecatedApi;
import dev.hearth.port.CommandResult;
import dev.hearth.port.KubernetesProbes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers active probes from the state of the simulated pod network and etcd. */
public final class SimulatedProbes implements KubernetesProbes {
    private final SimulatedClusterObjects.Server server;

    public SimulatedProbes(SimulatedClusterObjects.Server server) {
        this.server = server;
    }

    @Override
    public Optional<String> findConnectFailure(ObjectRef pod, int port, String path, Duration timeout)
            throws ProblemException, InterruptedException {
        return server.call((cluster, node, now) -> canReach(node, requireNode(pod, cluster, now), cluster, now)
                ? Optional.empty()
                : Optional.of("no response within " + timeout.toSeconds() + " s"));
    }

    /** Supports only a DNS lookup with getent. */
    @Override
    public CommandResult exec(ObjectRef pod, String container, List<String> command, Duration timeout)
            throws ProblemException, InterruptedException {
        return server.call((cluster, node, now) -> {
            SimulatedNode client = requireNode(pod, cluster, now);
            if (!command.contains("getent")) {
                throw rejected(pod, "executable file not found in $PATH");
            }
            boolean resolved = allPods(cluster, now)
                    .filter(found -> "kube-dns"
                            .equals(found.stringMap("metadata", "labels").get("k8s-app")))
                    .flatMap(found -> findNode(found, cluster).stream())
                    .anyMatch(coreDns -> canReach(client, coreDns, cluster, now));
            return resolved
                    ? new CommandResult(0, "10.43.0.1 STREAM kubernetes.default\n", "")
                    : new CommandResult(2, "", "");
        });
    }

    @Override
    public void requireWritable() throws ProblemException, InterruptedException {
        server.call((cluster, node, now) -> {
            cluster.requireWritable();
            return node;
        });
    }

    @Override
    public List<DeprecatedApi> requestedDeprecatedApis() throws ProblemException, InterruptedException {
        return server.call((cluster, node, now) -> node.service().requestedDeprecatedApis());
    }

    private static boolean canReach(SimulatedNode from, SimulatedNode to, SimulatedCluster cluster, Instant now) {
        return to.isUp(now) && (from.equals(to) || !cluster.isPodTrafficBlocked(from, to));
    }

    private static SimulatedNode requireNode(ObjectRef pod, SimulatedCluster cluster, Instant now)
            throws ProblemException {
        return allPods(cluster, now)
                .filter(found -> found.ref().equals(pod))
                .findFirst()
                .flatMap(found -> findNode(found, cluster))
                .orElseThrow(() -> rejected(pod, "not found"));
    }

    private static Stream<LiveObject> allPods(SimulatedCluster cluster, Instant now) {
        return cluster.pods().all(now).stream();
    }

    private static Optional<SimulatedNode> findNode(LiveObject pod, SimulatedCluster cluster) {
        return pod.text("spec", "nodeName").flatMap(cluster::findMember);
    }

    private static ProblemException rejected(ObjectRef pod, String detail) {
        return Problem.blocking(ProblemCode.API_REJECTED, Map.of("address", "practice", "object", pod.toString()))
                .withDetail(detail)
                .asException();
    }
}
