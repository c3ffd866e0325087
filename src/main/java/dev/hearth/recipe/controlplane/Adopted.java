// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sFlags;
import dev.hearth.node.K3sPaths;
import dev.hearth.recipe.shared.EtcdTiming;
import dev.hearth.recipe.shared.Ports;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What holds for clusters that other hands made. */
public final class Adopted {
    /**
     * Settings that a server joins with as the others have them: those that k3s compares and refuses to join with
     * otherwise ("critical configuration value mismatch", k3s pkg/daemons/config CriticalControlArgs), and those that
     * make a difference only when servers disagree.
     */
    private static final Set<String> SHARED = Set.of(
            "cluster-cidr",
            "service-cidr",
            "service-node-port-range",
            "cluster-dns",
            "cluster-domain",
            "flannel-backend",
            "flannel-ipv6-masq",
            "flannel-external-ip",
            "egress-selector-mode",
            "secrets-encryption",
            "secrets-encryption-provider",
            "embedded-registry",
            "disable",
            "disable-cloud-controller",
            "disable-helm-controller",
            "disable-kube-proxy",
            "disable-network-policy",
            "servicelb-namespace",
            "etcd-arg",
            "kube-apiserver-arg",
            "kube-controller-manager-arg",
            "kube-scheduler-arg",
            "kube-cloud-controller-manager-arg",
            Configs.KUBECONFIG_MODE);

    private Adopted() {}

    /** A server's settings, as those that run say them; the names in the certificate are the new one's own. */
    static K3sConfig like(K3sFlags running, K3sConfig config) {
        K3sConfig same = config;
        for (Map.Entry<String, List<String>> flag : running.values().entrySet()) {
            if (SHARED.contains(flag.getKey())) {
                same = flag.getValue().size() == 1
                        ? same.with(flag.getKey(), flag.getValue().getFirst())
                        : same.with(flag.getKey(), flag.getValue());
            }
        }
        return same;
    }

    /**
     * Whether a server runs as those of clusters that Hearth began. Nobody else gives etcd its quick timing
     * (docs/adr/0014); the patient one is k3s's own, which others write down too, and so it counts only with the mode
     * of the kubeconfig that Hearth always sets.
     */
    public static boolean asHearthBegins(K3sFlags server) {
        return has(server, Configs.ETCD, EtcdTiming.QUICK.arguments())
                || (has(server, Configs.ETCD, EtcdTiming.PATIENT.arguments())
                        && has(server, Configs.KUBECONFIG_MODE, List.of(Configs.OWNER_ONLY)));
    }

    private static boolean has(K3sFlags server, String key, List<String> values) {
        return server.fulfils(key, new K3sFlags(new TreeMap<>(Map.of(key, values))));
    }

    /**
     * The shared settings that servers do not agree on.
     *
     * @param servers what each runs with, by name
     * @return who has what, as {@code disable: node1 traefik, node2 -}
     */
    public static List<String> disagreements(SortedMap<String, K3sFlags> servers) {
        return SHARED.stream()
                .sorted()
                .filter(key -> servers.values().stream()
                        .anyMatch(flags ->
                                !flags.fulfils(key, servers.firstEntry().getValue())))
                .map(key -> key + ": "
                        + servers.entrySet().stream()
                                .map(server -> server.getKey() + " "
                                        + String.join(
                                                " ", server.getValue().values().getOrDefault(key, List.of("-"))))
                                .collect(Collectors.joining(", ")))
                .toList();
    }

    /**
     * Why a cluster is not settled as Hearth's own, though no server of its plan is adopted: the last one may have
     * left, and those that Hearth joined to it run with its settings. Hearth's own would take k3s's Traefik and
     * ServiceLB away, and set what k3s compares between servers anew.
     *
     * @param members the planned servers that have the cluster
     */
    public static Optional<Problem> unsaid(ClusterSpec spec, List<NodeSpec> members, Ports ports)
            throws ProblemException, InterruptedException {
        if (spec.adopted() || members.isEmpty()) {
            return Optional.empty();
        }
        for (NodeSpec member : members) {
            K3sFlags written = ForeignSettings.flags(ForeignSettings.parsed(
                    ports.shell(member).read(K3sPaths.CONFIG).orElse("")));
            if (!joinedOthers(written, K3sFlags.of(Configs.planned(spec, member)))) {
                return Optional.empty();
            }
        }
        return Optional.of(Problem.blocking(
                ProblemCode.ADOPTED_UNSAID,
                Map.of("nodes", members.stream().map(NodeSpec::name).collect(Collectors.joining(", ")))));
    }

    /**
     * A file that Hearth wrote for a server names its addresses, and without what all have in Hearth's clusters and
     * hardly anybody else sets. One that was edited may lack one of these.
     */
    private static boolean joinedOthers(K3sFlags written, K3sFlags ours) {
        return written.values().containsKey("tls-san")
                && !asHearthBegins(written)
                && !written.fulfils(Configs.KUBECONFIG_MODE, ours);
    }

    static Problem away(NodeSpec node, String found) {
        return Problem.blocking(ProblemCode.ADOPTED_NODE_AWAY, Map.of("node", node.name(), "found", found));
    }
}
