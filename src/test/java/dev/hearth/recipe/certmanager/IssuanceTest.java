// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource.Acme;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.CertManager;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import dev.hearth.port.ObjectRef;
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

/**
 * How a certificate's way to an ACME server is understood, by objects as a real cert-manager left them (v1.21, Route
 * 53).
 */
class IssuanceTest {
    private static final Instant BEGUN = Instant.parse("2026-12-22T08:13:23Z");
    private static final String DENIED =
            "Error cleaning up challenge: api error AccessDenied: not authorized to perform: route53:ListHostedZonesByName";
    private static final ObjectRef OLD = challenge("wildcard-2");
    private static final ObjectRef NEXT = challenge("wildcard-1");

    private static final Wanted WANTED = new Wanted(
            List.of(AcmeIssuers.staging(new Acme(
                    null,
                    new DnsProvider.Route53("AKIAIOSFODNN7EXAMPLE", null, "us-east-1"),
                    AcmeServers.LETS_ENCRYPT))),
            AcmeIssuers.STAGING,
            CertManager.STAGING,
            CertManager.STAGING_SECRET,
            Optional.empty(),
            0);

    private final Map<ObjectRef, LiveObject> objects = new HashMap<>();
    private final List<ObjectRef> again = new ArrayList<>();
    /** What the provider says to the next try. */
    private Runnable provider = () -> {};

    private Instant now = BEGUN.plusSeconds(60);

    private static ObjectRef challenge(String name) {
        return new ObjectRef(CertManager.ACME_API, "Challenge", "traefik", name);
    }

    @BeforeEach
    void begunAnewWhileTheOneBeforeCannotBeCleanedUp() {
        put(CertManager.WILDCARD, "certificate", "", Map.of());
        put(
                new ObjectRef(CertManager.API, "CertificateRequest", "traefik", "wildcard-1"),
                "request",
                "certificate",
                Map.of());
        put(
                new ObjectRef(CertManager.ACME_API, "Order", "traefik", "wildcard-1"),
                "order",
                "request",
                Map.of("state", "pending"));
        put(NEXT, "next", "order", Map.of());
        put(OLD, "old", "another", Map.of("state", "pending", "presented", false, "reason", DENIED));
    }

    private void put(ObjectRef ref, String uid, String owner, Map<String, Object> status) {
        Map<String, Object> metadata = new HashMap<>(Map.of(
                "uid", uid, "creationTimestamp", BEGUN.toString(), "ownerReferences", List.of(Map.of("uid", owner))));
        if (ref.equals(OLD)) {
            metadata.put("deletionTimestamp", BEGUN.toString());
        }
        objects.put(
                ref,
                new LiveObject(
                        ref,
                        Map.of("metadata", metadata, "spec", Map.of("dnsName", "home.example.com"), "status", status)));
    }

    private ClusterObjects cluster() {
        return port(ClusterObjects.class, (name, arguments) -> switch (name) {
            case "list" ->
                objects.values().stream()
                        .filter(each -> each.ref().kind().equals(arguments[1]))
                        .toList();
            case "annotate" -> again.add((ObjectRef) arguments[0]);
            case "deleteAtOnce" -> objects.remove((ObjectRef) arguments[0]);
            default -> throw new UnsupportedOperationException(name);
        });
    }

    private Issuance issuance() throws Exception {
        return Issuance.of(objects.get(CertManager.WILDCARD), cluster());
    }

    @Test
    void whatKeepsTheNextChallengeFromBeingTakenUpSaysWhy() throws Exception {
        assertEquals(Optional.of(DENIED), issuance().failure());
        assertEquals(
                "Challenge home.example.com new presented=false; Challenge home.example.com pending presented=false: "
                        + DENIED,
                issuance().words());
        assertFalse(issuance().goesOn(now));
    }

    @Test
    void aRecordThatWasTakenAwayAfterTheProofIsNoFailure() throws Exception {
        objects.remove(OLD);
        put(
                NEXT,
                "next",
                "order",
                Map.of("state", "valid", "presented", false, "reason", "Successfully authorized domain"));
        assertEquals(Optional.empty(), issuance().failure());
        assertTrue(issuance().goesOn(now));
        assertFalse(issuance().goesOn(BEGUN.plus(Duration.ofHours(1))), "nobody waits for ever");
    }

    @Test
    void cleaningUpIsTriedAgainAtOnceAndItsAnswerWaitedFor() throws Exception {
        provider = () -> objects.remove(OLD);
        EndingChallenges.hurry(WANTED, cluster(), context());
        assertEquals(List.of(OLD), again);
        assertEquals(Optional.empty(), issuance().failure());
    }

    @Test
    void whoeverIsStillRefusedIsNotWaitedForLonger() throws Exception {
        provider = () -> put(OLD, "old", "another", Map.of("state", "pending", "reason", DENIED + ", RequestID: 2"));
        EndingChallenges.hurry(WANTED, cluster(), context());
        assertEquals(BEGUN.plusSeconds(61), now);
        assertEquals(Optional.of(DENIED + ", RequestID: 2"), issuance().failure());
    }

    /**
     * cert-manager looks for the token of the provider before, and takes up no other challenge for the name while it
     * does (acmechallenges/scheduler).
     */
    @Test
    void challengesOfTheProviderBeforeAreAbandonedOnceTheNextOneIsThere() throws Exception {
        ObjectRef renewal = challenge("wildcard-renewal");
        ObjectRef others = challenge("theirs");
        objects.remove(NEXT);
        solve(
                OLD,
                AcmeIssuers.STAGING.name(),
                Map.of(
                        "cloudflare",
                        Map.of("apiTokenSecretRef", Map.of("name", "dns-credential", "key", "api-token"))));
        solve(renewal, AcmeIssuers.PRODUCTION.name(), Map.of("cloudflare", Map.of()));
        solve(others, "their-issuer", Map.of("cloudflare", Map.of()));
        provider = () -> {
            assertTrue(objects.containsKey(renewal), "an order would make it anew, and it would be the older one");
            solve(
                    NEXT,
                    AcmeIssuers.STAGING.name(),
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
        EndingChallenges.hurry(WANTED, cluster(), context());
        assertEquals(List.of(), again, "nobody can clean up after it");
        AbandonedChallenges.end(WANTED, cluster(), context());
        assertEquals(
                Set.of(NEXT, others),
                objects.keySet().stream()
                        .filter(ref -> ref.kind().equals("Challenge"))
                        .collect(Collectors.toSet()));
        Instant before = now;
        AbandonedChallenges.end(WANTED, cluster(), context());
        assertEquals(before, now, "nothing to wait for");
    }

    private void solve(ObjectRef ref, String issuer, Map<String, Object> dns01) {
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
                    case "pause" -> {
                        now = now.plus((Duration) arguments[0]);
                        provider.run();
                        yield null;
                    }
                    default -> null;
                },
                "now");
    }
}
