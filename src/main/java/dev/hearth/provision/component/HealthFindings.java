// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.cluster.ClusterHealth;
import java.time.LocalDate;
import java.util.Map;

/**
 * The result of a component's own health checks.
 *
 * @param ingressReachable false if the component serves the ingress IP and that IP does not respond
 * @param expiringCertificates expiry dates of certificates that are overdue for renewal
 */
public record HealthFindings(
        boolean ingressReachable, Map<ClusterHealth.CertificateKind, LocalDate> expiringCertificates) {
    /** No problem was found. */
    public static final HealthFindings NONE = new HealthFindings(true, Map.of());

    public HealthFindings {
        expiringCertificates = Map.copyOf(expiringCertificates);
    }
}
