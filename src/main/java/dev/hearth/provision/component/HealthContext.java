// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.LocalNetwork;
import java.time.Instant;
import java.util.List;

/**
 * The inputs of a component's health check. Health checks use the Kubernetes API and network probes, never SSH.
 *
 * @param api a connection to the VIP, or to one server if the VIP is unreachable
 * @param applications the Argo CD Applications of the planned components
 * @param managed whether Hearth installs the component, so that the objects it creates must exist
 * @param running false if an essential workload of the component is missing or has no ready pod
 */
public record HealthContext(
        ClusterSpec spec,
        KubernetesApi api,
        LocalNetwork network,
        Instant now,
        boolean vipReachable,
        List<GitOpsApplication> applications,
        boolean managed,
        boolean running) {
    public HealthContext {
        applications = List.copyOf(applications);
    }
}
