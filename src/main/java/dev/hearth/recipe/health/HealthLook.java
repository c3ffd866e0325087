// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.health;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.MetalLb;
import dev.hearth.manifest.Traefik;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.RolloutStatus;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Renewal;
import dev.hearth.recipe.shared.SideBySide;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks a cluster how it is. */
public final class HealthLook {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int HTTPS = 443;
    /**
     * Of k3s's servers; open as long as k3s runs there. To shake hands with each by TLS takes a second of a slow
     * processor.
     */
    private static final int API = 6443;

    private static final String TRAEFIK = "traefik";
    private static final Map<String, String> NAMESPACES = Map.of(
            "cert-manager",
            CertManager.NAMESPACE,
            "metallb",
            MetalLb.NAMESPACE,
            TRAEFIK,
            Traefik.NAMESPACE,
            "argo-cd",
            ArgoCd.NAMESPACE);

    private HealthLook() {}

    /**
     * As {@link #alone}, for whoever looks at the steps too: these say why a cluster that answers does not say how it
     * is.
     */
    public static Health of(ClusterSpec spec, Ports ports, Instant now) throws InterruptedException {
        try {
            return alone(spec, ports, now);
        } catch (ProblemException e) {
            return silent(spec, answers(spec, ports.network()), ports.network(), true);
        }
    }

    /**
     * Whatever does not answer is not well. Asked twice before it is called broken, because a busy machine answers
     * late.
     *
     * @throws ProblemException why a cluster that answers does not say how it is
     */
    public static Health alone(ClusterSpec spec, Ports ports, Instant now)
            throws ProblemException, InterruptedException {
        try {
            Health found = look(spec, ports, now);
            return found.level(true) == Health.Level.BROKEN ? look(spec, ports, now) : found;
        } catch (ProblemException e) {
            for (int question = 0; question < 2; question++) {
                if (pong(spec.addresses().vip(), ports.network())) {
                    throw e;
                }
            }
            return silent(spec, answers(spec, ports.network()), ports.network(), false);
        }
    }

    private static Health look(ClusterSpec spec, Ports ports, Instant now)
            throws ProblemException, InterruptedException {
        Map<String, Network.Reach.State> servers = answers(spec, ports.network());
        try {
            return through(spec, ports, with(Network.Reach.State.OPEN, servers), now);
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.API_UNREACHABLE) {
                return silent(spec, servers, ports.network(), false);
            }
            throw e;
        }
    }

    /**
     * Where the API says nothing, servers and pages are asked themselves. A server that refuses to talk is on, without
     * k3s.
     */
    private static Health silent(
            ClusterSpec spec, Map<String, Network.Reach.State> servers, Network network, boolean answers)
            throws InterruptedException {
        return new Health(
                answers,
                new Quorum(servers.size()),
                with(Network.Reach.State.OPEN, servers).size(),
                with(Network.Reach.State.SILENT, servers),
                served(spec, network),
                Map.of());
    }

    /** Who adopted a cluster planned no address for its pages. */
    private static boolean served(ClusterSpec spec, Network network) throws InterruptedException {
        return spec.platform() == null || open(spec.addresses().traefik(), HTTPS, network);
    }

    private static Health through(ClusterSpec spec, Ports ports, Set<String> up, Instant now)
            throws ProblemException, InterruptedException {
        Secret own = OwnKubeconfig.of(spec, ports, now);
        ClusterApi api = ports.apis().open(spec.addresses().vip().toString(), own);
        List<NodeStatus> nodes = api.nodes();
        Set<String> away =
                new HashSet<>(spec.nodes().stream().map(NodeSpec::name).toList());
        nodes.stream().filter(NodeStatus::ready).forEach(node -> away.remove(node.name()));
        List<NodeStatus> members = nodes.stream().filter(NodeStatus::etcdMember).toList();
        // the cluster calls a server Ready for most of a minute after its power is gone
        long voting = members.stream()
                .filter(node -> node.ready() && node.etcdVoter() && up.contains(node.name()))
                .count();
        List<LiveObject> running = new ArrayList<>();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet")) {
            running.addAll(api.objects().list("apps/v1", kind, "", ""));
        }
        Map<String, Health.Workloads> workloads = new HashMap<>();
        NAMESPACES.forEach((component, namespace) ->
                workloads(running, namespace).ifPresent(found -> workloads.put(component, found)));
        boolean served = !workloads.containsKey(TRAEFIK) || served(spec, ports.network());
        Optional<LiveObject> certificate =
                workloads.containsKey("cert-manager") ? api.objects().get(CertManager.WILDCARD) : Optional.empty();
        Map<Health.Certificate, LocalDate> ending = new EnumMap<>(Health.Certificate.class);
        OwnKubeconfig.due(own, spec, ports, now).ifPresent(end -> ending.put(Health.Certificate.K3S, end));
        certificate
                .flatMap(found -> Renewal.missed(found, now))
                .ifPresent(end -> ending.put(Health.Certificate.PAGES, end));
        return new Health(true, new Quorum(members.size()), (int) voting, away, served, workloads, ending);
    }

    private static Optional<Health.Workloads> workloads(List<LiveObject> running, String namespace) {
        List<RolloutStatus> found = running.stream()
                .filter(object -> object.ref().namespace().equals(namespace))
                .map(LiveObject::rollout)
                .filter(rollout -> rollout.wanted() > 0)
                .toList();
        int ready = (int) found.stream().filter(RolloutStatus::complete).count();
        return found.isEmpty() ? Optional.empty() : Optional.of(new Health.Workloads(ready, found.size()));
    }

    /** What each server's API port says. */
    private static Map<String, Network.Reach.State> answers(ClusterSpec spec, Network network)
            throws InterruptedException {
        Map<String, Network.Reach.State> answers = new HashMap<>();
        try {
            List<Network.Reach.State> all = SideBySide.all(
                    spec.servers(),
                    server -> network.tcp(server.address(), API, PATIENCE).state());
            for (int i = 0; i < all.size(); i++) {
                answers.put(spec.servers().get(i).name(), all.get(i));
            }
        } catch (ProblemException e) {
            throw new IllegalStateException(e);
        }
        return answers;
    }

    private static Set<String> with(Network.Reach.State state, Map<String, Network.Reach.State> answers) {
        return answers.keySet().stream()
                .filter(name -> answers.get(name) == state)
                .collect(Collectors.toSet());
    }

    private static boolean open(Ipv4 address, int port, Network network) throws InterruptedException {
        return network.tcp(address, port, PATIENCE).state() == Network.Reach.State.OPEN;
    }

    private static boolean pong(Ipv4 address, Network network) throws InterruptedException {
        try {
            return network.api(address, PATIENCE)
                    .filter(Network.ApiAnswer::pong)
                    .isPresent();
        } catch (ProblemException e) {
            return false;
        }
    }
}
