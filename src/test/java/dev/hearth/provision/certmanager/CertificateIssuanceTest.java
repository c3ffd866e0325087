// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource.Acme;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.AcmeIssuerManifests;
import dev.hearth.manifest.CertManagerManifests;
import dev.hearth.port.KubernetesObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Interprets ACME issuance from objects that a real cert-manager left behind (v1.21, Route 53). */
class CertificateIssuanceTest {
    private static final Instant STARTED = Instant.parse("2026-12-22T08:13:23Z");
    private static final String DENIED =
            "Error cleaning up challenge: api error AccessDenied: not authorized to perform: route53:ListHostedZonesByName";
    private static final ObjectRef OLD = challenge("wildcard-2");
    private static final ObjectRef NEXT = challenge("wildcard-1");

    private static final DesiredCertificate DESIRED = new DesiredCertificate(
            List.of(AcmeIssuerManifests.staging(new Acme(
                    null,
                    new DnsProvider.Route53("AKIAIOSFODNN7EXAMPLE", null, "us-east-1"),
                    AcmeServers.LETS_ENCRYPT))),
            AcmeIssuerManifests.STAGING,
            CertManagerManifests.STAGING,
            CertManagerManifests.STAGING_SECRET,
            Optional.empty(),
            0);

    private final Map<ObjectRef, LiveObject> objects = new HashMap<>();
    private final List<ObjectRef> retried = new ArrayList<>();
    /** Simulates the DNS provider's response to the next attempt. */
    private Runnable onPause = () -> {};

    private Instant now = STARTED.plusSeconds(60);

    private static ObjectRef challenge(String name) {
        return new ObjectRef(CertManagerManifests.ACME_API, "Challenge", "traefik", name);
    }

    @BeforeEach
    void setUpIssuanceBlockedByOldChallenge() {
        put(CertManagerManifests.WILDCARD, "certificate", "", Map.of());
        put(
                new ObjectRef(CertManagerManifests.API, "CertificateRequest", "traefik", "wildcard-1"),
                "request",
                "certificate",
                Map.of());
        put(
                new ObjectRef(CertManagerManifests.ACME_API, "Order", "traefik", "wildcard-1"),
                "order",
                "request",
                Map.of("state", "pending"));
        put(NEXT, "next", "order", Map.of());
        put(OLD, "old", "another", Map.of("state", "pending", "presented", false, "reason", DENIED));
    }

    private void put(ObjectRef ref, String uid, String owner, Map<String, Object> status) {
        Map<String, Object> metadata = new HashMap<>(Map.of(
                "uid", uid, "creationTimestamp", STARTED.toString(), "ownerReferences", List.of(Map.of("uid", owner))));
        if (ref.equals(OLD)) {
            metadata.put("deletionTimestamp", STARTED.toString());
        }
        objects.put(
                ref,
                new LiveObject(
                        ref,
                        Map.of("metadata", metadata, "spec", Map.of("dnsName", "home.example.com"), "status", status)));
    }

    private KubernetesObjects cluster() {
        return port(KubernetesObjects.class, (name, arguments) -> switch (name) {
            case "list" ->
                objects.values().stream()
                        .filter(each -> each.ref().kind().equals(arguments[1]))
                        .toList();
            case "annotate" -> retried.add((ObjectRef) arguments[0]);
            case "forceDelete" -> objects.remove((ObjectRef) arguments[0]);
            default -> throw new UnsupportedOperationException(name);
        });
    }

    private CertificateIssuance issuance() throws Exception {
        return CertificateIssuance.of(objects.get(CertManagerManifests.WILDCARD), cluster());
    }

    @Test
    void reportsWhyTerminatingChallengeBlocksNext() throws Exception {
        assertEquals(Optional.of(DENIED), issuance().findFailure());
        assertEquals(
                "Challenge home.example.com new presented=false; Challenge home.example.com pending presented=false: "
                        + DENIED,
                issuance().summary());
        assertFalse(issuance().isInProgress(now));
    }

    @Test
    void cleanedUpValidChallengeIsNoFailure() throws Exception {
        objects.remove(OLD);
        put(
                NEXT,
                "next",
                "order",
                Map.of("state", "valid", "presented", false, "reason", "Successfully authorized domain"));
        assertEquals(Optional.empty(), issuance().findFailure());
        assertTrue(issuance().isInProgress(now));
        assertFalse(issuance().isInProgress(STARTED.plus(Duration.ofHours(1))), "nobody waits for ever");
    }

    @Test
    void retriesCleanupImmediatelyAndAwaitsResult() throws Exception {
        onPause = () -> objects.remove(OLD);
        TerminatingChallenges.retryCleanup(DESIRED, cluster(), context());
        assertEquals(List.of(OLD), retried);
        assertEquals(Optional.empty(), issuance().findFailure());
    }

    @Test
    void stopsWaitingWhenCleanupFailsAgain() throws Exception {
        onPause = () -> put(OLD, "old", "another", Map.of("state", "pending", "reason", DENIED + ", RequestID: 2"));
        TerminatingChallenges.retryCleanup(DESIRED, cluster(), context());
        assertEquals(STARTED.plusSeconds(61), now);
        assertEquals(Optional.of(DENIED + ", RequestID: 2"), issuance().findFailure());
    }

    /**
     * cert-manager looks for the previous provider's token and meanwhile schedules no other challenge for the name
     * (acmechallenges/scheduler).
     */
    @Test
    void deletesOldProviderChallengesOnceReplacementExists() throws Exception {
        ObjectRef renewal = challenge("wildcard-renewal");
        ObjectRef userChallenge = challenge("theirs");
        objects.remove(NEXT);
        putChallenge(
                OLD,
                AcmeIssuerManifests.STAGING.name(),
                Map.of(
                        "cloudflare",
                        Map.of("apiTokenSecretRef", Map.of("name", "dns-credential", "key", "api-token"))));
        putChallenge(renewal, AcmeIssuerManifests.PRODUCTION.name(), Map.of("cloudflare", Map.of()));
        putChallenge(userChallenge, "their-issuer", Map.of("cloudflare", Map.of()));
        onPause = () -> {
            assertTrue(objects.containsKey(renewal), "an order would make it anew, and it would be the older one");
            putChallenge(
                    NEXT,
                    AcmeIssuerManifests.STAGING.name(),
                    Map.of(
                            "route53",
                            Map.of(
                                    "region",
                                    "us-east-1",
                                    "accessKeyID",
                                    "AKIAIOSFODNN7EXAMPLE",
                                    "secretAccessKeySecretRef",
                                    Map.of("key", "secret-access-key", "name", "dns-credential"))));
        };
        TerminatingChallenges.retryCleanup(DESIRED, cluster(), context());
        assertEquals(List.of(), retried, "nobody can clean up after it");
        AbandonedChallenges.deleteAll(DESIRED, cluster(), context());
        assertEquals(
                Set.of(NEXT, userChallenge),
                objects.keySet().stream()
                        .filter(ref -> ref.kind().equals("Challenge"))
                        .collect(Collectors.toSet()));
        Instant before = now;
        AbandonedChallenges.deleteAll(DESIRED, cluster(), context());
        assertEquals(before, now, "nothing to wait for");
    }

    private void putChallenge(ObjectRef ref, String issuer, Map<String, Object> dns01) {
        put(ref, ref.name(), "order", Map.of());
        Map<String, Object> content = new HashMap<>(objects.get(ref).content());
        content.put(
                "spec",
                Map.of(
                        "dnsName",
                        "home.example.com",
                        "issuerRef",
                        Map.of("name", issuer),
                        "solver",
                        Map.of("dns01", dns01)));
        objects.put(ref, new LiveObject(ref, content));
    }

    private StepContext context() {
        return port(
                StepContext.class,
                (name, arguments) -> switch (name) {
                    case "now" -> now;
                    case "sleep" -> {
                        now = now.plus((Duration) arguments[0]);
                        onPause.run();
                        yield null;
                    }
                    default -> null;
                },
                "now");
    }
}
