// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.domain.cluster.ClusterDraft.Git;
import dev.hearth.domain.cluster.ClusterDraft.Platform;
import dev.hearth.domain.cluster.ClusterDraft.Recovery;
import dev.hearth.domain.cluster.ClusterDraft.Rfc2136;
import dev.hearth.domain.cluster.ClusterDraft.Route53;
import dev.hearth.domain.cluster.ClusterDraft.Service;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlatformSummaryTest {
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);

    private String rowText(Platform platform, String key) {
        return rowText(platform, key, Optional.empty());
    }

    private String rowText(Platform platform, String key, Optional<String> existingCertificate) {
        ClusterSpec spec = Optional.ofNullable(
                        ClusterDraftValidator.validate(UiSamples.draft().withPlatform(platform))
                                .spec())
                .orElseThrow();
        return new PlatformSummary(texts)
                .rows(spec, existingCertificate.map(LocalizableMessage::verbatim)).stream()
                        .filter(row -> row.key().equals(key))
                        .map(PlatformSummary.Row::text)
                        .findFirst()
                        .orElse("-");
    }

    @Test
    void isEmptyForControlPlaneScope() {
        ClusterSpec spec = Optional.ofNullable(ClusterDraftValidator.validate(
                                UiSamples.draft().withPlatform(Platform.empty().withScope("control-plane")))
                        .spec())
                .orElseThrow();
        assertEquals(List.of(), new PlatformSummary(texts).rows(spec, Optional.empty()));
    }

    @Test
    void namesIssuerAndDnsProvider() {
        assertEquals(texts.get("review.certificate.own"), rowText(Platform.empty(), "certificate"));
        Certificates route53 = new Certificates(
                "home.example.com",
                "ann@example.com",
                "route53",
                new Route53("AKIAIOSFODNN7EXAMPLE", "", ""),
                Rfc2136.empty());
        assertEquals(
                texts.get(
                        "review.certificate.acme",
                        Map.of(
                                "server",
                                texts.get("review.lets-encrypt"),
                                "provider",
                                texts.get("input.certificates.provider.route53"))),
                rowText(Platform.empty().withCertificates(route53), "certificate"));
        assertEquals(
                texts.get(
                        "review.domain",
                        Map.of(
                                "domain",
                                "home.example.com",
                                "address",
                                UiSamples.draft().network().traefik())),
                rowText(Platform.empty().withCertificates(route53), "domain"));
    }

    @Test
    void describesCertificateRequestsAndExistingCertificate() {
        Certificates route53 = new Certificates(
                "home.example.com", "", "route53", new Route53("AKIAIOSFODNN7EXAMPLE", "", ""), Rfc2136.empty());
        assertEquals(texts.get("budget.own"), rowText(Platform.empty(), "budget"));
        assertEquals(
                texts.get(
                        "budget.lets-encrypt",
                        Map.of(
                                "names",
                                "home.example.com, *.home.example.com",
                                "same",
                                "5",
                                "registered",
                                "50",
                                "failures",
                                "5")),
                rowText(Platform.empty().withCertificates(route53), "budget"));
        assertEquals(
                texts.get(
                        "budget.kept",
                        Map.of("server", texts.get("review.lets-encrypt"), "evidence", "until 2027-01-01")),
                rowText(Platform.empty().withCertificates(route53), "budget", Optional.of("until 2027-01-01")));
    }

    @Test
    void namesRepositoryAndBranch() {
        assertEquals(texts.get("review.git.none"), rowText(Platform.empty(), "git"));
        assertEquals(
                texts.get("review.git.server", Map.of("url", "git@github.com:ann/home.git", "branch", "hearth/home")),
                rowText(
                        Platform.empty().withGit(new Git("ssh", "git@github.com:ann/home.git", "hearth/home", "", "")),
                        "git"));
        assertEquals(
                texts.get("review.git.folder", Map.of("path", "~/cluster")),
                rowText(Platform.empty().withGit(new Git("folder", "~/cluster", "", "", "")), "git"));
    }

    @Test
    void reportsRecoveryKitWithoutBackupLocation() {
        String file = "/mnt/stick/home.kit.age";
        assertEquals(
                texts.get("review.kit.nowhere", Map.of("file", file)),
                rowText(Platform.empty().withRecovery(new Recovery(file, "", "")), "kit"));
        assertEquals(
                texts.get("review.kit", Map.of("file", file, "kept", "desk")),
                rowText(Platform.empty().withRecovery(new Recovery(file, "desk", "")), "kit"));
    }

    @Test
    void namesHighAvailabilityAndExternalServices() {
        assertEquals(texts.get("review.argo.one"), rowText(Platform.empty(), "argo"));
        assertEquals(texts.get("review.argo.ha"), rowText(Platform.empty().withHighAvailability("yes"), "argo"));
        assertEquals("-", rowText(Platform.empty(), "services"));
        assertEquals(
                "nas.home.arpa",
                rowText(
                        Platform.empty().withServices(List.of(new Service("nas", "192.168.1.5", "5001", "https"))),
                        "services"));
    }
}
