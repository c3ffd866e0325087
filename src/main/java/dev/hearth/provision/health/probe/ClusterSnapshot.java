// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health.probe;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.LocalNetwork;
import dev.hearth.provision.cluster.NodeObjects;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The objects that the health checks of all components share, so that each kind is listed only once.
 *
 * @param api the connection through which they were read
 * @param nodeObjects the same nodes with all their fields
 * @param servers the API ports of the planned servers and of every other etcd member
 * @param workloads the Deployments, StatefulSets and DaemonSets of all namespaces
 */
public record ClusterSnapshot(
        KubernetesApi api,
        List<KubernetesNode> nodes,
        List<LiveObject> nodeObjects,
        ServerPorts servers,
        List<LiveObject> workloads,
        Instant now) {
    public static ClusterSnapshot read(KubernetesApi api, ServerPorts planned, LocalNetwork network, Instant now)
            throws ProblemException, InterruptedException {
        List<KubernetesNode> nodes = api.nodes();
        List<LiveObject> workloads = new ArrayList<>();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet")) {
            workloads.addAll(api.objects().list("apps/v1", kind, "", ""));
        }
        return new ClusterSnapshot(
                api,
                nodes,
                api.objects().list("v1", "Node", "", ""),
                planned.withOtherMembers(nodes, network),
                workloads,
                now);
    }

    /**
     * Returns the nodes that are Ready and, if they are servers, reachable. The Ready condition alone is not enough,
     * because Kubernetes reports a server as Ready for almost a minute after a power loss.
     */
    public List<KubernetesNode> availableNodes() {
        return nodes.stream()
                .filter(node -> node.isReady() && !servers.isClosed(node.name()))
                .toList();
    }

    public Optional<LiveObject> findNode(String name) {
        return nodeObjects.stream()
                .filter(node -> node.ref().name().equals(name))
                .findFirst();
    }

    public boolean isCordoned(String name) {
        return findNode(name).filter(NodeObjects::isCordoned).isPresent();
    }

    public boolean isAvailable(String node) {
        return availableNodes().stream().anyMatch(available -> available.name().equals(node));
    }

    /** Lists the pods that are neither terminating nor finished. An evicted pod stays listed as Failed. */
    List<PodState> listActivePods(String namespace, String labelSelector)
            throws ProblemException, InterruptedException {
        return api.objects().list("v1", "Pod", namespace, labelSelector).stream()
                .filter(pod -> pod.text("metadata", "deletionTimestamp").isEmpty())
                .filter(pod -> !Set.of("Failed", "Succeeded").contains(pod.textOrEmpty("status", "phase")))
                .map(PodState::new)
                .toList();
    }
}
