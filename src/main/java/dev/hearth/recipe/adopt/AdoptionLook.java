// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.adopt;

import dev.hearth.domain.cluster.Adoption;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RegistriesFile;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.RemoteHosts;
import dev.hearth.recipe.controlplane.Adopted;
import dev.hearth.recipe.shared.NodeObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks one server of a cluster what there is: its machine for the network, its API for the rest. A cluster that Hearth
 * began under this name, and whose plan is elsewhere, is Hearth's own again.
 */
public final class AdoptionLook {
    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    private AdoptionLook() {}

    /**
     * @param start the cluster's name, and how to log in; its other nodes do not count
     * @param door a server of the cluster
     * @param k3s that Hearth brings
     * @throws ProblemException ADOPT_NO_SERVER when that machine runs no k3s server, and what keeps it or its API from
     *     answering
     */
    public static Adoption of(ClusterDraft start, NodeSpec door, Releases.K3s k3s, RemoteHosts hosts, ClusterApis apis)
            throws ProblemException, InterruptedException {
        NodeShell shell = new NodeShell(door.access().host(), hosts.connect(door.access()));
        NodeFacts facts = shell.facts(door.address());
        Optional<Secret> kubeconfig = shell.kubeconfig();
        if (kubeconfig.isEmpty()) {
            String found = shell.k3sVersion()
                    .map(there -> "k3s " + there + ", units " + facts.k3s().units())
                    .orElse("k3s absent");
            throw Problem.blocking(
                            ProblemCode.ADOPT_NO_SERVER,
                            Map.of("host", door.access().host(), "found", found))
                    .asException();
        }
        ClusterApi api = apis.open(door.address().toString(), kubeconfig.get());
        List<NodeStatus> nodes = api.nodes().stream()
                .sorted(Comparator.comparing((NodeStatus node) -> !server(node)).thenComparing(NodeStatus::name))
                .toList();
        Traces traces = Traces.of(api);
        Optional<String> built = facts.k3s().cluster().filter(name -> !name.equals("foreign"));
        boolean hearths = built.isPresent() && hearths(nodes, api.objects());
        Optional<SortedMap<String, List<String>>> mirrors = mirrors(shell);
        boolean own = hearths && built.get().equals(start.name().strip()) && mirrors.isPresent();
        Ipv4 asked = address(facts, door, nodes);
        Optional<Ipv4> address = traces.vip();
        if (address.isEmpty()) {
            address = own
                    ? ApiAddress.planned(api.objects())
                    : Optional.of(ApiAddress.used(
                            api.objects(), AdoptedNetwork.subnet(facts, asked), asked, apis, kubeconfig.get()));
        }
        AdoptedNetwork network = AdoptedNetwork.of(facts, asked, traces, address, addresses(nodes));
        List<Problem> open = new ArrayList<>();
        if (hearths && !own) {
            open.add(Problem.warning(
                    ProblemCode.ADOPT_OTHER_NAME,
                    Map.of(
                            "node",
                            door.access().host(),
                            "found",
                            built.get(),
                            "required",
                            start.name().strip())));
        }
        for (NodeStatus node : nodes) {
            if (server(node) && address.isPresent() && address.equals(address(node))) {
                open.add(Problem.info(
                        ProblemCode.ADOPT_NO_VIP,
                        Map.of("node", node.name(), "address", address.get().toString())));
            }
        }
        if (nodes.stream().noneMatch(NodeStatus::etcdMember)) {
            open.add(Problem.warning(
                    ProblemCode.ADOPT_NO_ETCD,
                    Map.of(
                            "node",
                            nodes.isEmpty() ? door.name() : nodes.getFirst().name())));
        }
        nodes.stream()
                .map(NodeStatus::kubeletVersion)
                .filter(found -> !own && k3s.at(found).isEmpty())
                .findFirst()
                .ifPresent(found -> open.add(Problem.warning(
                        ProblemCode.ADOPTED_OTHER_VERSION,
                        Map.of("node", door.access().host(), "found", found, "required", k3s.version()))));
        ClusterDraft draft = start.withNetwork(network.draft())
                .withNodes(nodes.stream().map(node -> node(node, !own)).toList())
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"));
        return new Adoption(
                own ? draft.withAdvanced(draft.advanced().withRegistries(mirrors.get())) : draft, traces.stays(), open);
    }

    /** As the cluster knows the server that was asked, which may have others. */
    private static Ipv4 address(NodeFacts facts, NodeSpec door, List<NodeStatus> nodes) {
        return nodes.stream()
                .filter(AdoptionLook::server)
                .flatMap(node -> address(node).stream())
                .filter(own -> facts.interfaceOf(own).isPresent())
                .findFirst()
                .orElse(door.address());
    }

    private static Optional<Ipv4> address(NodeStatus node) {
        return node.internalIps().stream().findFirst().flatMap(Ipv4::parse);
    }

    private static SortedMap<String, Ipv4> addresses(List<NodeStatus> nodes) {
        SortedMap<String, Ipv4> all = new TreeMap<>();
        nodes.forEach(node -> address(node).ifPresent(own -> all.put(node.name(), own)));
        return all;
    }

    /** What Hearth wrote of mirrors, none where it wrote nothing; empty when its file was changed. */
    private static Optional<SortedMap<String, List<String>>> mirrors(NodeShell shell)
            throws ProblemException, InterruptedException {
        Optional<String> written = shell.read(K3sPaths.REGISTRIES).filter(RegistriesFile::ours);
        return written.isPresent() ? RegistriesFile.read(written.get()) : Optional.of(new TreeMap<>());
    }

    /**
     * Whether Hearth began this cluster. Its mark on one server does not tell: it may have joined that to a cluster of
     * other hands, and with their settings.
     */
    private static boolean hearths(List<NodeStatus> nodes, ClusterObjects objects)
            throws ProblemException, InterruptedException {
        for (NodeStatus server : nodes.stream().filter(AdoptionLook::server).toList()) {
            if (objects.get(NodeObjects.node(server.name()))
                    .flatMap(NodeObjects::flags)
                    .filter(Adopted::asHearthBegins)
                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    static ClusterDraft.Node node(NodeStatus node, boolean adopted) {
        return new ClusterDraft.Node(
                node.name(),
                node.internalIps().stream().findFirst().orElse(""),
                "",
                server(node) ? "server" : "agent",
                "",
                ClusterDraft.Ssh.empty(),
                adopted ? "yes" : "");
    }

    static boolean server(NodeStatus node) {
        return node.labels().containsKey(CONTROL_PLANE);
    }
}
