// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.Problem;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * The result of a component's own health checks.
 *
 * @param keyFigure empty to show the number of ready pods instead
 * @param problems blocking if the component does not do its job, otherwise warnings
 * @param ingressReachable false if the component serves the ingress IP and that IP does not respond
 * @param expiringCertificates expiry dates of certificates that are overdue for renewal
 */
public record HealthFindings(
        LocalizableMessage keyFigure,
        List<Problem> problems,
        boolean ingressReachable,
        Map<ClusterHealth.CertificateKind, LocalDate> expiringCertificates) {
    /** No problem was found. */
    public static final HealthFindings NONE = of(LocalizableMessage.EMPTY, List.of());

    public HealthFindings {
        problems = List.copyOf(problems);
        expiringCertificates = Map.copyOf(expiringCertificates);
    }

    public static HealthFindings of(LocalizableMessage keyFigure, List<Problem> problems) {
        return new HealthFindings(keyFigure, problems, true, Map.of());
    }
}
