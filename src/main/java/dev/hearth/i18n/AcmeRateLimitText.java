// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.platform.AcmeRateLimits;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * Describes which certificates a run will request from the ACME server. This is shown before the run, because requests
 * count against a rate limit and cannot be undone.
 */
public final class AcmeRateLimitText {

    private AcmeRateLimitText() {}

    /**
     * Returns the description.
     *
     * @param existingCertificate the evidence of an existing certificate that will be kept; empty if there is none or
     *     it is not known yet
     */
    public static String of(PlatformSpec platform, Optional<LocalizableMessage> existingCertificate, Texts texts) {
        if (!(platform.certificates() instanceof CertificateSource.Acme acme)) {
            return texts.get("budget.own");
        }
        Optional<AcmeRateLimits> limits = AcmeRateLimits.of(acme.servers());
        if (existingCertificate.isPresent()) {
            String server = limits.isPresent()
                    ? texts.get("review.lets-encrypt")
                    : hostOf(acme.servers().production());
            return texts.get("budget.kept", Map.of("server", server, "evidence", texts.get(existingCertificate.get())));
        }
        String names = platform.domain() + ", " + platform.wildcard();
        return limits.map(limit -> texts.get(
                        "budget.lets-encrypt",
                        Map.of(
                                "names",
                                names,
                                "same",
                                String.valueOf(limit.duplicateCertificates()),
                                "registered",
                                String.valueOf(limit.certificatesPerDomain()),
                                "failures",
                                String.valueOf(limit.authorizationFailures()))))
                .orElseGet(() -> forCustomServer(acme.servers(), names, texts));
    }

    private static String forCustomServer(AcmeServers servers, String names, Texts texts) {
        return texts.get(
                "budget.other",
                Map.of("names", names, "server", hostOf(servers.production()), "staging", hostOf(servers.staging())));
    }

    private static String hostOf(String url) {
        return Optional.ofNullable(URI.create(url).getHost()).orElse(url);
    }
}
