// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.Optional;

/**
 * The rate limits of an ACME server (letsencrypt.org/docs/rate-limits: "New Certificates per Exact Set of Identifiers",
 * "New Certificates per Registered Domain", "Authorization Failures per Identifier per Account").
 *
 * @param duplicateCertificates certificates for the exact same set of names per 7 days
 * @param certificatesPerDomain certificates per registered domain per 7 days, not counting renewals
 * @param authorizationFailures failed authorizations per name and account per hour
 */
public record AcmeRateLimits(int duplicateCertificates, int certificatesPerDomain, int authorizationFailures) {
    public static final AcmeRateLimits LETS_ENCRYPT = new AcmeRateLimits(5, 50, 5);

    /** Returns the limits of the production server, or empty if they are unknown. */
    public static Optional<AcmeRateLimits> of(AcmeServers servers) {
        return servers.production().equals(AcmeServers.LETS_ENCRYPT.production())
                ? Optional.of(LETS_ENCRYPT)
                : Optional.empty();
    }
}
