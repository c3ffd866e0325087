// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.component.WorkloadSelector;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.LocalNetwork;
import dev.hearth.provision.Components;
import dev.hearth.provision.component.Component;
import dev.hearth.provision.component.HealthContext;
import dev.hearth.provision.component.HealthFindings;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.traefik.TraefikComponent;
import dev.hearth.support.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the health of a cluster. */
public final class ClusterHealthCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /**
     * The API port of a k3s server, which is open while k3s runs. Only TCP is probed, because a TLS handshake with each
     * server takes a second on a slow CPU.
     */
    private static final int API_PORT = 6443;

    private ClusterHealthCheck() {}

    /**
     * Like {@link #check}, but does not fail. It is for callers that also probe the steps, which explain why a
     * reachable cluster does not report its health.
     */
    public static ClusterHealth checkLeniently(ClusterSpec spec, StepPorts ports, Instant now)
            throws InterruptedException {
        try {
            return check(spec, ports, now);
        } catch (ProblemException e) {
            return healthWithoutApi(spec, probeApiPorts(spec, ports.network()), ports.network(), true);
        }
    }

    /**
     * Returns the cluster's health. Anything unreachable counts as unhealthy. The check is repeated before the cluster
     * is reported as down, because a busy host responds late.
     *
     * @throws ProblemException if the cluster is reachable but its health cannot be read
     */
    public static ClusterHealth check(ClusterSpec spec, StepPorts ports, Instant now)
            throws ProblemException, InterruptedException {
        return check(Components.ALL, spec, ports, now);
    }

    /** Like {@link #check(ClusterSpec, StepPorts, Instant)}, for the given components. */
    public static ClusterHealth check(Components components, ClusterSpec spec, StepPorts ports, Instant now)
            throws ProblemException, InterruptedException {
        try {
            ClusterHealth found = checkOnce(components, spec, ports, now);
            return found.level(true) == ClusterHealth.Level.BROKEN ? checkOnce(components, spec, ports, now) : found;
        } catch (ProblemException e) {
            for (int attempt = 0; attempt < 2; attempt++) {
                if (ping(spec.addresses().vip(), ports.network())) {
                    throw e;
                }
            }
            return healthWithoutApi(spec, probeApiPorts(spec, ports.network()), ports.network(), false);
        }
    }

    private static ClusterHealth checkOnce(Components components, ClusterSpec spec, StepPorts ports, Instant now)
            throws ProblemException, InterruptedException {
        Map<String, LocalNetwork.TcpProbeResult.State> servers = probeApiPorts(spec, ports.network());
        try {
            return healthFromApi(
                    components, spec, ports, serversInState(LocalNetwork.TcpProbeResult.State.OPEN, servers), now);
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.API_UNREACHABLE) {
                return healthWithoutApi(spec, servers, ports.network(), false);
            }
            throw e;
        }
    }

    /**
     * Derives the health from probing the servers and the ingress directly. A server that refuses the connection is
     * powered on but not running k3s.
     */
    private static ClusterHealth healthWithoutApi(
            ClusterSpec spec,
            Map<String, LocalNetwork.TcpProbeResult.State> servers,
            LocalNetwork network,
            boolean apiReachable)
            throws InterruptedException {
        return new ClusterHealth(
                apiReachable,
                new Quorum(servers.size()),
                serversInState(LocalNetwork.TcpProbeResult.State.OPEN, servers).size(),
                serversInState(LocalNetwork.TcpProbeResult.State.SILENT, servers),
                TraefikComponent.isIngressReachable(spec, network),
                Map.of());
    }

    private static ClusterHealth healthFromApi(
            Components components, ClusterSpec spec, StepPorts ports, Set<String> up, Instant now)
            throws ProblemException, InterruptedException {
        Secret kubeconfig = LocalKubeconfig.loadOrFetch(spec, ports, now);
        KubernetesApi api = ports.apis().open(spec.addresses().vip().toString(), kubeconfig);
        List<KubernetesNode> nodes = api.nodes();
        Set<String> offline =
                new HashSet<>(spec.nodes().stream().map(NodeSpec::name).toList());
        nodes.stream().filter(KubernetesNode::isReady).forEach(node -> offline.remove(node.name()));
        List<KubernetesNode> members =
                nodes.stream().filter(KubernetesNode::isEtcdMember).toList();
        // Kubernetes reports a server as Ready for almost a minute after a power loss.
        long voting = members.stream()
                .filter(node -> node.isReady() && node.isEtcdVoter() && up.contains(node.name()))
                .count();
        List<LiveObject> running = new ArrayList<>();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet")) {
            running.addAll(api.objects().list("apps/v1", kind, "", ""));
        }
        Map<String, ClusterHealth.Workloads> workloads = new HashMap<>();
        Map<ClusterHealth.CertificateKind, LocalDate> expiring = new EnumMap<>(ClusterHealth.CertificateKind.class);
        LocalKubeconfig.findUpcomingExpiry(kubeconfig, spec, ports, now)
                .ifPresent(expiry -> expiring.put(ClusterHealth.CertificateKind.K3S, expiry));
        boolean ingressReachable = true;
        // Unplanned components are checked too, because an imported cluster may run them.
        for (Component component : components.inInstallOrder()) {
            ClusterHealth.Workloads found = countWorkloads(running, component.workloads());
            if (found.total() > 0) {
                workloads.put(component.id().value(), found);
                HealthFindings findings = component.checkHealth(new HealthContext(spec, api, ports.network(), now));
                ingressReachable &= findings.ingressReachable();
                expiring.putAll(findings.expiringCertificates());
            }
        }
        return new ClusterHealth(
                true, new Quorum(members.size()), (int) voting, offline, ingressReachable, workloads, expiring);
    }

    private static ClusterHealth.Workloads countWorkloads(List<LiveObject> running, List<WorkloadSelector> selectors) {
        List<LiveObject> selected = running.stream()
                .filter(workload -> selectors.stream()
                        .anyMatch(selector -> selector.matches(workload.ref())
                                && (selector.essential() || workload.rollout().desired() > 0)))
                .toList();
        List<String> notReady = selected.stream()
                .filter(workload -> !workload.rollout().isComplete())
                .map(workload -> workload.ref().name())
                .sorted()
                .toList();
        return new ClusterHealth.Workloads(selected.size() - notReady.size(), notReady);
    }

    /** Returns the state of each server's API port. */
    private static Map<String, LocalNetwork.TcpProbeResult.State> probeApiPorts(ClusterSpec spec, LocalNetwork network)
            throws InterruptedException {
        Map<String, LocalNetwork.TcpProbeResult.State> states = new HashMap<>();
        List<LocalNetwork.TcpProbeResult.State> all = Parallel.map(
                spec.servers(),
                server -> network.probeTcp(server.address(), API_PORT, TIMEOUT).state());
        for (int i = 0; i < all.size(); i++) {
            states.put(spec.servers().get(i).name(), all.get(i));
        }
        return states;
    }

    private static Set<String> serversInState(
            LocalNetwork.TcpProbeResult.State state, Map<String, LocalNetwork.TcpProbeResult.State> states) {
        return states.keySet().stream()
                .filter(name -> states.get(name) == state)
                .collect(Collectors.toSet());
    }

    private static boolean ping(Ipv4 address, LocalNetwork network) throws InterruptedException {
        try {
            return network.pingApi(address, TIMEOUT)
                    .filter(LocalNetwork.ApiPingResult::pong)
                    .isPresent();
        } catch (ProblemException e) {
            return false;
        }
    }
}
