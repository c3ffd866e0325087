// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.ExternalServiceSpec;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoveryKitSpec;
import dev.hearth.i18n.AcmeRateLimitText;
import dev.hearth.i18n.Texts;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes what the spec installs on top of the control plane. */
final class PlatformSummary {
    private final Texts texts;

    /**
     * One row of the summary.
     *
     * @param key identifies its label, {@code review.platform.<key>}
     */
    record Row(String key, String text) {
        /** Returns whether the row belongs in the sidebar instead of with the main settings. */
        boolean isDetail() {
            return key.equals("budget") || key.equals("argo");
        }
    }

    PlatformSummary(Texts texts) {
        this.texts = texts;
    }

    /**
     * Returns the rows, or an empty list if only the control plane is built.
     *
     * @param existingCertificate the dry run's description of an existing certificate that is kept, if any
     */
    List<Row> rows(ClusterSpec spec, Optional<LocalizableMessage> existingCertificate) {
        PlatformSpec platform = spec.platform();
        if (platform == null) {
            return List.of();
        }
        List<Row> rows = new ArrayList<>();
        rows.add(new Row(
                "domain",
                texts.get(
                        "review.domain",
                        Map.of(
                                "domain",
                                platform.domain(),
                                "address",
                                spec.addresses().traefik().toString()))));
        rows.add(new Row("certificate", certificateText(platform.certificates())));
        rows.add(new Row("budget", AcmeRateLimitText.of(platform, existingCertificate, texts)));
        rows.add(new Row("git", gitText(platform.git())));
        rows.add(new Row("argo", texts.get(platform.highAvailability() ? "review.argo.ha" : "review.argo.one")));
        RecoveryKitSpec kit = platform.recovery();
        rows.add(new Row(
                "kit",
                kit.backupLocation() == null
                        ? texts.get("review.kit.nowhere", Map.of("file", kit.file()))
                        : texts.get("review.kit", Map.of("file", kit.file(), "kept", kit.backupLocation()))));
        Optional.ofNullable(kit.restore()).ifPresent(restorePath -> rows.add(new Row("restore", restorePath)));
        if (!platform.services().isEmpty()) {
            rows.add(new Row(
                    "services",
                    platform.services().stream()
                            .map(ExternalServiceSpec::name)
                            .map(platform::host)
                            .collect(Collectors.joining(", "))));
        }
        return rows;
    }

    private String certificateText(CertificateSource source) {
        return switch (source) {
            case CertificateSource.PrivateCa privateCa -> texts.get("review.certificate.own");
            case CertificateSource.Acme acme ->
                texts.get(
                        "review.certificate.acme",
                        Map.of(
                                "server",
                                acmeServerName(acme.servers()),
                                "provider",
                                texts.get("input.certificates.provider."
                                        + acme.provider().id())));
        };
    }

    private String acmeServerName(AcmeServers servers) {
        return servers.caaIdentifier().isPresent()
                ? texts.get("review.lets-encrypt")
                : URI.create(servers.production()).getHost();
    }

    private String gitText(GitTarget target) {
        return switch (target) {
            case GitTarget.None none -> texts.get("review.git.none");
            case GitTarget.Folder folder -> texts.get("review.git.folder", Map.of("path", folder.path()));
            case GitTarget.Ssh ssh -> texts.get("review.git.server", Map.of("url", ssh.url(), "branch", ssh.branch()));
            case GitTarget.Https https ->
                texts.get("review.git.server", Map.of("url", https.url(), "branch", https.branch()));
        };
    }
}
