// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.manifest.Documents;
import dev.hearth.port.LiveObject;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the pods of the played cluster are: one of each Deployment and StatefulSet, on some node that takes pods;
 * kube-vip's on each server.
 */
final class PodsPlay {
    private static final String NAMESPACE = "kube-system";
    private static final int OWN = 3;
    private static final Duration READY = Duration.ofSeconds(4);
    private final PracticeCluster cluster;
    private final Map<ObjectRef, Place> places = new LinkedHashMap<>();

    /** Where a workload's pod is, and since when. */
    private record Place(String node, Instant since) {}

    PodsPlay(PracticeCluster cluster) {
        this.cluster = cluster;
    }

    static boolean isPod(String apiVersion, String kind) {
        return apiVersion.equals("v1") && kind.equals("Pod");
    }

    /**
     * A node that takes pods gets those that have none; the kubelet of a dead one keeps its own until the Node is gone.
     */
    void tick(Instant now) {
        places.values().removeIf(place -> cluster.memberOf(place.node()).isEmpty());
        List<String> nodes = cluster.nodes(now).stream()
                .filter(NodeStatus::ready)
                .map(NodeStatus::name)
                .filter(cluster.nodesPlay()::schedulable)
                .toList();
        List<ObjectRef> workloads = cluster.objects().keySet().stream()
                .filter(ref -> ref.kind().equals("Deployment") || ref.kind().equals("StatefulSet"))
                .toList();
        places.keySet().retainAll(workloads);
        if (!nodes.isEmpty()) {
            workloads.forEach(workload -> places.computeIfAbsent(workload, pod -> new Place(emptiest(nodes), now)));
        }
    }

    /**
     * The scheduler spreads; k3s's own pods (CoreDNS, metrics, local volumes) came when there was only the first
     * server.
     */
    private String emptiest(List<String> nodes) {
        return nodes.stream()
                .min(Comparator.comparingLong(node -> places.values().stream()
                                .filter(place -> place.node().equals(node))
                                .count()
                        + (node.equals(nodes.getFirst()) ? OWN : 0)))
                .orElseThrow();
    }

    /** Where a workload's pod is; empty while it has none. */
    Optional<PracticeNode> place(ObjectRef workload) {
        return Optional.ofNullable(places.get(workload)).map(Place::node).flatMap(cluster::memberOf);
    }

    /** Since when a workload's pod is ready; empty while it is not. */
    Optional<Instant> begun(ObjectRef workload, Instant now) {
        return Optional.ofNullable(places.get(workload))
                .map(Place::since)
                .filter(since -> !now.isBefore(since.plus(READY)));
    }

    List<LiveObject> all(Instant now) {
        Stream<LiveObject> placed = places.entrySet().stream().map(each -> pod(each.getKey(), each.getValue(), now));
        Stream<LiveObject> vips = cluster.kubeVip().placed().stream()
                .map(node -> pod(
                        KubeVipPlay.DAEMON_SET + "-" + node.name(),
                        new Place(node.name(), Instant.EPOCH),
                        "DaemonSet",
                        NAMESPACE,
                        Map.of("app.kubernetes.io/name", KubeVipPlay.DAEMON_SET),
                        List.of(),
                        true));
        return Stream.concat(placed, vips).toList();
    }

    /** With the volumes that claims stand for. */
    private LiveObject pod(ObjectRef workload, Place place, Instant now) {
        Optional<LiveObject> applied = Optional.ofNullable(cluster.objects().get(workload))
                .map(found -> new LiveObject(workload, Documents.content(found)));
        List<Map<String, Object>> claims = applied.stream()
                .flatMap(found -> found.items("spec", "template", "spec", "volumes").stream())
                .map(LiveObject::content)
                .filter(volume -> volume.containsKey("persistentVolumeClaim"))
                .toList();
        return pod(
                workload.name() + "-0",
                place,
                "ReplicaSet",
                workload.namespace(),
                applied.map(found -> found.texts("spec", "selector", "matchLabels"))
                        .orElse(Map.of()),
                claims,
                begun(workload, now).isPresent());
    }

    void end(ObjectRef pod, Instant now) {
        places.keySet()
                .removeIf(workload -> workload.namespace().equals(pod.namespace())
                        && pod.name().equals(workload.name() + "-0"));
        Optional.of(pod.name())
                .filter(name -> name.startsWith(KubeVipPlay.DAEMON_SET + "-"))
                .map(name -> name.substring(KubeVipPlay.DAEMON_SET.length() + 1))
                .flatMap(cluster::memberOf)
                .ifPresent(node -> cluster.kubeVip().endPod(node, now));
        tick(now);
    }

    private static LiveObject pod(
            String name,
            Place place,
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
                                String.valueOf(place.since().toEpochMilli()),
                                "labels",
                                labels,
                                "ownerReferences",
                                List.of(Map.of("kind", owner, "name", name))),
                        "spec",
                        Map.of("nodeName", place.node(), "volumes", volumes),
                        "status",
                        Map.of(
                                "phase",
                                "Running",
                                "conditions",
                                List.of(Map.of("type", "Ready", "status", ready ? "True" : "False")))));
    }
}
