// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The ACME directory URLs (RFC 8555, 7.1.1).
 *
 * @param staging the server that is tried first
 * @param ca PEM certificates that the cluster trusts for these servers; null for the default trust store
 */
public record AcmeServers(
        String staging, String production, @Nullable String ca) {
    /** Source: letsencrypt.org/docs/staging-environment. */
    public static final AcmeServers LETS_ENCRYPT = new AcmeServers(
            "https://acme-staging-v02.api.letsencrypt.org/directory",
            "https://acme-v02.api.letsencrypt.org/directory",
            null);

    /** Returns the production CA's name in CAA records (letsencrypt.org/docs/caa), or empty if it is unknown. */
    public Optional<String> caaIdentifier() {
        return production.matches("https://[a-z0-9.-]+\\.letsencrypt\\.org(:443)?/.*")
                ? Optional.of("letsencrypt.org")
                : Optional.empty();
    }
}
