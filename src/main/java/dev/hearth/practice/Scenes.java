// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.domain.cluster.ClusterDraft.Git;
import dev.hearth.domain.cluster.ClusterDraft.Platform;
import dev.hearth.domain.cluster.ClusterDraft.Route53;
import dev.hearth.domain.problem.Field;
import java.util.Optional;

/** Where some faults are met, and what a plan must have for that: nobody who practises has to invent a credential. */
final class Scenes {
    private static final String DOMAIN = "home.example.com";
    /** The one of Amazon's documentation. */
    private static final String KEY_ID = "AKIAIOSFODNN7EXAMPLE";

    private static final String REPOSITORY = "git@git.example.com:home/cluster.git";

    private Scenes() {}

    /** A field of the page where it is met; empty where the usual way leads past it. */
    static Optional<Field> of(Fault fault) {
        return switch (fault) {
            case DNS_KEY_READ_ONLY, SPLIT_HORIZON, ACME_RATE_LIMIT -> Optional.of(Field.of("certificates.provider"));
            case GIT_HOST_KEY_CHANGED -> Optional.of(Field.of("git.place"));
            default -> Optional.empty();
        };
    }

    /** The same plan with what is missing for it; what was entered and will do stays. */
    static ClusterDraft prepared(Fault fault, ClusterDraft draft) {
        Platform platform =
                draft.platform().wanted() ? draft.platform() : draft.platform().withScope("");
        return switch (fault) {
            case DNS_KEY_READ_ONLY, SPLIT_HORIZON, ACME_RATE_LIMIT ->
                draft.withPlatform(platform.withCertificates(byRoute53(platform.certificates())));
            case GIT_HOST_KEY_CHANGED -> draft.withPlatform(platform.withGit(bySsh(platform.git())));
            default -> draft;
        };
    }

    private static Certificates byRoute53(Certificates now) {
        Route53 key = now.route53();
        boolean served =
                DnsPlay.ZONES.stream().anyMatch(zone -> ("." + now.domain().strip()).endsWith("." + zone.name()));
        return new Certificates(
                served ? now.domain() : DOMAIN,
                now.email(),
                "route53",
                key.accessKeyId().isBlank() ? new Route53(KEY_ID, key.zone(), key.region()) : key,
                now.rfc2136());
    }

    private static Git bySsh(Git now) {
        return now.kind().strip().equals("ssh") && !now.place().isBlank()
                ? now
                : new Git("ssh", REPOSITORY, now.branch(), now.key(), now.user(), now.ca());
    }
}
