// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.manifest.YamlDocuments;
import java.time.Instant;
import java.util.Map;

/** Simulates the ServiceLB of k3s. Its DaemonSet exists as long as any running server has ServiceLB enabled. */
record SimulatedServiceLb(SimulatedCluster cluster) {
    private static final ObjectRef DAEMON_SET =
            new ObjectRef("apps/v1", "DaemonSet", "kube-system", "svclb-traefik-practice");

    void tick(Instant now) {
        boolean enabled = cluster.servers(now).stream()
                .filter(node -> cluster.isUp(node, now))
                .anyMatch(node ->
                        SimulatedK3sSettings.isEnabled(node.service().flags().values(), "servicelb"));
        boolean exists = cluster.objects().containsKey(DAEMON_SET);
        if (enabled && !exists) {
            cluster.objectStore().forceApply(manifest(), "k3s", now);
        } else if (!enabled && exists) {
            cluster.objectStore().delete(DAEMON_SET);
        }
    }

    private static KubernetesManifest manifest() {
        return YamlDocuments.toManifest(Map.of(
                "apiVersion", DAEMON_SET.apiVersion(),
                "kind", DAEMON_SET.kind(),
                "metadata",
                        Map.of(
                                "name", DAEMON_SET.name(),
                                "namespace", DAEMON_SET.namespace(),
                                "labels", Map.of("svccontroller.k3s.cattle.io/svcname", "traefik"))));
    }
}
