// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;

/** Reads the plan file's settings for the components that run on top of the control plane. */
final class PlatformSectionReader {
    private PlatformSectionReader() {}

    static ClusterDraft.Platform read(PlanFileSection plan) {
        PlanFileSection git = plan.section("git", PlanFileKeys.GIT);
        PlanFileSection recovery = plan.section("recovery", PlanFileKeys.RECOVERY);
        return new ClusterDraft.Platform(
                plan.text("scope"),
                readCertificates(plan.section("certificates", PlanFileKeys.CERTIFICATES)),
                new ClusterDraft.Git(
                        git.text("kind"),
                        git.text("place"),
                        git.text("branch"),
                        git.text("key"),
                        git.text("user"),
                        git.text("ca")),
                new ClusterDraft.Recovery(recovery.text("file"), recovery.text("kept-at"), recovery.text("restore")),
                plan.sections("services", PlanFileKeys.SERVICE).stream()
                        .map(service -> new ClusterDraft.Service(
                                service.text("name"),
                                service.text("address"),
                                service.text("port"),
                                service.text("scheme")))
                        .toList(),
                plan.section("argo-cd", PlanFileKeys.ARGO_CD).text("high-availability"));
    }

    private static ClusterDraft.Certificates readCertificates(PlanFileSection section) {
        PlanFileSection route53 = section.section("route53", PlanFileKeys.ROUTE53);
        PlanFileSection rfc2136 = section.section("rfc2136", PlanFileKeys.RFC2136);
        PlanFileSection acmeDns = section.section("acme-dns", PlanFileKeys.ACME_DNS);
        return new ClusterDraft.Certificates(
                section.text("domain"),
                section.text("email"),
                section.text("provider"),
                new ClusterDraft.Route53(route53.text("access-key-id"), route53.text("zone"), route53.text("region")),
                new ClusterDraft.Rfc2136(rfc2136.text("server"), rfc2136.text("key-name"), rfc2136.text("algorithm")),
                new ClusterDraft.AcmeDns(acmeDns.text("server"), acmeDns.text("username")),
                new ClusterDraft.Dns01(section.text("challenge-cname"), section.text("dns-over-https")));
    }
}
