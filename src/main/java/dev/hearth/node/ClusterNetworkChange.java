// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.ClusterNetworks;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects a plan whose pod or Service network differs from the existing cluster's, which k3s cannot change. */
public final class ClusterNetworkChange {
    private ClusterNetworkChange() {}

    /**
     * Returns a problem unless one of the servers has the planned networks. The others' files may have been edited.
     *
     * @param facts the facts of the reachable nodes
     */
    public static Optional<Problem> find(ClusterSpec spec, List<NodeFacts> facts) {
        List<NodeFacts> servers = facts.stream()
                .filter(each -> !spec.isAdopted()
                        && each.k3s().hasServerData()
                        && !each.k3s().isForeignTo(spec.name()))
                .toList();
        ClusterNetworks planned = spec.addresses().clusterNetworks();
        return compare("cluster-cidr", planned.pods(), ClusterNetworks.DEFAULT.pods(), servers)
                .or(() -> compare("service-cidr", planned.services(), ClusterNetworks.DEFAULT.services(), servers));
    }

    /** Returns the {@code cluster-cidr} or {@code service-cidr} that a server's files set. */
    public static String inEffect(NodeFacts server, String key, Cidr byDefault) {
        return valueOf(server, "old.override-network", key)
                .or(() -> valueOf(server, "old.network", key))
                .orElse(byDefault.toString());
    }

    private static Optional<Problem> compare(String key, Cidr planned, Cidr byDefault, List<NodeFacts> servers) {
        List<String> found = servers.stream()
                .flatMap(server -> Stream.concat(
                        valueOf(server, "old.override-network", key).stream(),
                        Stream.of(valueOf(server, "old.network", key).orElse(byDefault.toString()))))
                .toList();
        return found.isEmpty() || found.contains(planned.toString())
                ? Optional.empty()
                : Optional.of(Problem.blocking(ProblemCode.PREFLIGHT_CLUSTER_NETWORK_CHANGED)
                        .withArg("found", "k3s." + key + ": " + found.getFirst()));
    }

    private static Optional<String> valueOf(NodeFacts server, String fact, String key) {
        return server.raw().fields(fact).stream()
                .filter(fields -> fields.length == 2 && fields[0].equals(key))
                .map(fields -> fields[1])
                .findFirst();
    }
}
