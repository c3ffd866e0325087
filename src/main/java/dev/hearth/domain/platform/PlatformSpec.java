// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.List;

/**
 * What is installed on the control plane.
 *
 * @param domain everything is served under it, as {@code home.example.com}; a host name, never a top-level domain
 * @param services outside Kubernetes, published by Traefik
 * @param highAvailability Argo CD's HA manifests; a cluster begins with them only when it has {@link MoreCopies#NODES}
 *     or more
 */
public record PlatformSpec(
        String domain,
        CertificateSource certificates,
        GitTarget git,
        RecoverySpec recovery,
        List<OutsideService> services,
        boolean highAvailability) {
    /** Reserved for homes: no registrar sells names below it (RFC 8375). */
    public static final String HOME = "home.arpa";

    public PlatformSpec {
        services = List.copyOf(services);
    }

    /** Whether no DNS server outside of the home can tell its names. */
    public boolean ofTheHome() {
        return domain.equals(HOME) || domain.endsWith("." + HOME);
    }

    public String wildcard() {
        return "*." + domain;
    }

    public String host(String label) {
        return label + "." + domain;
    }
}
