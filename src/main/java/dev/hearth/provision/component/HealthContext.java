// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.LocalNetwork;
import java.time.Instant;

/** The inputs of a component's health check. Health checks use the Kubernetes API and network probes, never SSH. */
public record HealthContext(ClusterSpec spec, KubernetesApi api, LocalNetwork network, Instant now) {}
