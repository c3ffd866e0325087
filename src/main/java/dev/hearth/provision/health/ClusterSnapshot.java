// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The objects that the health checks of all components share, so that each kind is listed only once.
 *
 * @param api the connection through which they were read
 * @param workloads the Deployments, StatefulSets and DaemonSets of all namespaces
 */
record ClusterSnapshot(KubernetesApi api, List<KubernetesNode> nodes, List<LiveObject> workloads, Instant now) {
    static ClusterSnapshot read(KubernetesApi api, Instant now) throws ProblemException, InterruptedException {
        List<KubernetesNode> nodes = api.nodes();
        List<LiveObject> workloads = new ArrayList<>();
        for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet")) {
            workloads.addAll(api.objects().list("apps/v1", kind, "", ""));
        }
        return new ClusterSnapshot(api, nodes, workloads, now);
    }
}
