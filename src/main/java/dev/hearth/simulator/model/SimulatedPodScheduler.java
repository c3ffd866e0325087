// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.manifest.YamlDocuments;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Places the pods of the simulated cluster: one per Deployment and StatefulSet on a schedulable node, and one kube-vip
 * pod per server.
 */
final class SimulatedPodScheduler {
    private static final String NAMESPACE = "kube-system";
    private static final int BUILT_IN_PODS = 3;
    private static final Duration READY_TIME = Duration.ofSeconds(4);
    private final SimulatedCluster cluster;
    private final Map<ObjectRef, Placement> placements = new LinkedHashMap<>();

    /** The node of a workload's pod, and when it was scheduled. */
    private record Placement(String node, Instant since) {}

    SimulatedPodScheduler(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    static boolean isPod(String apiVersion, String kind) {
        return apiVersion.equals("v1") && kind.equals("Pod");
    }

    /** Schedules pending pods. Pods on a dead node stay there until the Node is deleted. */
    void tick(Instant now) {
        placements
                .values()
                .removeIf(placement -> cluster.findMember(placement.node()).isEmpty());
        List<String> nodes = cluster.nodes(now).stream()
                .filter(KubernetesNode::isReady)
                .map(KubernetesNode::name)
                .filter(cluster.nodeObjects()::isSchedulable)
                .toList();
        List<ObjectRef> workloads = cluster.objects().keySet().stream()
                .filter(ref -> ref.kind().equals("Deployment") || ref.kind().equals("StatefulSet"))
                .toList();
        placements.keySet().retainAll(workloads);
        if (!nodes.isEmpty()) {
            workloads.forEach(
                    workload -> placements.computeIfAbsent(workload, pod -> new Placement(leastLoaded(nodes), now)));
        }
    }

    /**
     * Returns the node with the fewest pods, because the scheduler spreads pods. The built-in pods of k3s (CoreDNS,
     * metrics-server, local-path-provisioner) were scheduled when only the first server existed.
     */
    private String leastLoaded(List<String> nodes) {
        return nodes.stream()
                .min(Comparator.comparingLong(node -> placements.values().stream()
                                .filter(placement -> placement.node().equals(node))
                                .count()
                        + (node.equals(nodes.getFirst()) ? BUILT_IN_PODS : 0)))
                .orElseThrow();
    }

    /** Returns the node of a workload's pod, or empty if it is not scheduled. */
    Optional<SimulatedNode> findNode(ObjectRef workload) {
        return Optional.ofNullable(placements.get(workload))
                .map(Placement::node)
                .flatMap(cluster::findMember);
    }

    /** Returns when a workload's pod was started, or empty if it is not ready. */
    Optional<Instant> readySince(ObjectRef workload, Instant now) {
        return Optional.ofNullable(placements.get(workload))
                .map(Placement::since)
                .filter(since -> !now.isBefore(since.plus(READY_TIME)));
    }

    List<LiveObject> all(Instant now) {
        Stream<LiveObject> workloadPods =
                placements.entrySet().stream().map(each -> pod(each.getKey(), each.getValue(), now));
        Stream<LiveObject> kubeVipPods = cluster.kubeVip().nodesWithPod().stream()
                .map(node -> cluster.kubeVip()
                        .withContainer(
                                node,
                                pod(
                                        SimulatedKubeVip.DAEMON_SET + "-" + node.name(),
                                        new Placement(node.name(), Instant.EPOCH),
                                        "DaemonSet",
                                        NAMESPACE,
                                        Map.of("app.kubernetes.io/name", SimulatedKubeVip.DAEMON_SET),
                                        List.of(),
                                        true)));
        return Stream.of(workloadPods, kubeVipPods, SimulatedAddOns.pods(cluster, now))
                .flatMap(pods -> pods)
                .toList();
    }

    /** Returns a workload's pod, including its volumes that refer to PersistentVolumeClaims. */
    private LiveObject pod(ObjectRef workload, Placement placement, Instant now) {
        Optional<LiveObject> applied = Optional.ofNullable(cluster.objects().get(workload))
                .map(found -> new LiveObject(workload, YamlDocuments.mutableContent(found)));
        List<Map<String, Object>> claims = applied.stream()
                .flatMap(found -> found.items("spec", "template", "spec", "volumes").stream())
                .map(LiveObject::content)
                .filter(volume -> volume.containsKey("persistentVolumeClaim"))
                .toList();
        return pod(
                workload.name() + "-0",
                placement,
                "ReplicaSet",
                workload.namespace(),
                applied.map(found -> found.stringMap("spec", "selector", "matchLabels"))
                        .orElse(Map.of()),
                claims,
                readySince(workload, now).isPresent());
    }

    void delete(ObjectRef pod, Instant now) {
        cluster.objectStore().delete(pod);
        placements
                .keySet()
                .removeIf(workload -> workload.namespace().equals(pod.namespace())
                        && pod.name().equals(workload.name() + "-0"));
        Optional.of(pod.name())
                .filter(name -> name.startsWith(SimulatedKubeVip.DAEMON_SET + "-"))
                .map(name -> name.substring(SimulatedKubeVip.DAEMON_SET.length() + 1))
                .flatMap(cluster::findMember)
                .ifPresent(node -> cluster.kubeVip().deletePod(node, now));
        tick(now);
    }

    private static LiveObject pod(
            String name,
            Placement placement,
            String owner,
            String namespace,
            Map<String, String> labels,
            List<Map<String, Object>> volumes,
            boolean ready) {
        return new LiveObject(
                new ObjectRef("v1", "Pod", namespace, name),
                Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "Pod",
                        "metadata",
                        Map.of(
                                "name",
                                name,
                                "namespace",
                                namespace,
                                "uid",
                                name,
                                "resourceVersion",
                                String.valueOf(placement.since().toEpochMilli()),
                                "labels",
                                labels,
                                "ownerReferences",
                                List.of(Map.of("kind", owner, "name", name))),
                        "spec",
                        Map.of("nodeName", placement.node(), "volumes", volumes),
                        "status",
                        Map.of(
                                "phase",
                                "Running",
                                "conditions",
                                List.of(Map.of("type", "Ready", "status", ready ? "True" : "False")))));
    }
}
