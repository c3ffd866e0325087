// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import dev.hearth.port.DnsCredentialTester.Request;
import dev.hearth.port.DnsCredentialTester.Result;
import dev.hearth.port.DnsCredentialTester.ServerPropagation;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Uses a fake provider, fake DNS servers and a clock that advances only during sleeps. */
class DnsCredentialVerifierTest {
    private static final String NAME = "_hearth-rehearsal.home.example.com";
    private String authority = "letsencrypt.org";
    private final FakeDnsApi account = new FakeDnsApi();
    private final FakeNameServers servers = new FakeNameServers();
    private Instant now = Instant.EPOCH;
    private final List<String> polls = new ArrayList<>();
    private FakeSleeper sleeper = time -> now = now.plus(time);

    private interface FakeSleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    @Test
    void waitsForAllServersAndRemovesRecord() throws Exception {
        account.texts.add("unrelated record");
        Result result = verify();
        assertEquals(
                "TXT record visible on ns1.example.com (2.0 s), ns2.example.com (5.0 s)",
                result.evidence().english());
        assertEquals(0, result.leftovers());
        assertNull(result.splitHorizon());
        assertEquals(List.of("unrelated record"), account.texts);
        assertEquals(
                "[ns1.example.com -, ns2.example.com -] [ns1.example.com (2.0 s), ns2.example.com (5.0 s)]",
                polls.getFirst() + " " + polls.getLast());
        assertEquals(6, polls.size());
        assertTrue(account.closed);
    }

    @Test
    void reportsEndOfCnameChainBeforeCreatingRecord() {
        servers.cnames = Map.of("_acme-challenge.home.example.com", "a.example.net", "a.example.net", "b.example.net");
        assertEquals(
                "b.example.net",
                assertFailsWith(ProblemCode.DNS_CHALLENGE_CNAME).args().get("found"));
        assertEquals(List.of(), account.added);
    }

    @Test
    void acceptsWildcardCname() throws Exception {
        servers.cnames = Map.of("*.home.example.com", "router.example.net");
        assertEquals(2, verify().servers().size());
    }

    @Test
    void usesNewRecordValueForEachTest() throws Exception {
        verify();
        verify();
        assertEquals(2, account.added.size());
        assertNotEquals(account.added.get(0), account.added.get(1));
    }

    @Test
    void removesLeftoverRecordsFirst() throws Exception {
        account.texts.addAll(List.of("hearth-rehearsal=0123", "hearth-rehearsal=4567", "hearth-rehearsals are fun"));
        assertEquals(2, verify().leftovers());
        assertEquals(List.of("hearth-rehearsals are fun"), account.texts);
    }

    @Test
    void removesRecordWhenInterrupted() {
        sleeper = time -> {
            throw new InterruptedException("cancelled");
        };
        assertThrows(InterruptedException.class, this::verify);
        assertEquals(1, account.added.size());
        assertEquals(List.of(), account.texts);
        assertTrue(account.closed);
    }

    @Test
    void namesServerThatLacksRecordAndRemovesRecord() {
        servers.delays = Map.of("ns1.example.com", Duration.ofSeconds(2));
        Problem problem = assertFailsWith(ProblemCode.DNS_NOT_SEEN);
        assertEquals(
                Map.of("name", NAME, "servers", "ns2.example.com", "seen", "ns1.example.com", "seconds", "30"),
                problem.args());
        assertEquals(List.of(), account.texts);
    }

    @Test
    void keepsPollingWhenServerIsUnreachable() {
        servers.failure = Problem.blocking(ProblemCode.DNS_UNREACHABLE, Map.of("server", "ns2.example.com"))
                .withDetail("no answer");
        assertEquals(
                "ns2.example.com: dns-unreachable no answer",
                assertFailsWith(ProblemCode.DNS_NOT_SEEN).detail());
    }

    @Test
    void failsWhenCredentialCannotRemoveRecords() {
        account.mayRemove = false;
        assertFailsWith(ProblemCode.DNS_CREDENTIAL_FORBIDDEN);
    }

    @Test
    void reportsOriginalFailureAndSuppressesCleanupFailure() {
        account.mayAdd = false;
        account.mayRemove = false;
        ProblemException thrown = assertThrows(ProblemException.class, this::verify);
        assertEquals("add", thrown.problem().args().get("permission"));
        assertEquals(
                "remove",
                ((ProblemException) thrown.getSuppressed()[0]).problem().args().get("permission"));
    }

    @Test
    void queriesServersOfDelegatedDomain() throws Exception {
        servers.delegated = List.of("home.example.com");
        verify();
        assertEquals(List.of("home.example.com"), servers.queriedZones);
    }

    @Test
    void fallsBackToParentZone() throws Exception {
        verify();
        assertEquals(List.of("home.example.com", "example.com"), servers.queriedZones);
    }

    @Test
    void failsOnUndelegatedZoneBeforeWriting() {
        servers.delegated = List.of();
        assertEquals(
                "example.com",
                assertFailsWith(ProblemCode.DNS_NOT_DELEGATED).args().get("zone"));
        assertEquals(List.of(), account.added);
    }

    @Test
    void failsOnCaaRestrictionBeforeWriting() {
        servers.authorities = List.of("issue \"pki.example\"");
        assertEquals(
                "letsencrypt.org",
                assertFailsWith(ProblemCode.DNS_CAA_FORBIDS).args().get("authority"));
        assertEquals(List.of(), account.added);
    }

    @Test
    void warnsAboutSplitHorizonDns() throws Exception {
        servers.resolved = Optional.of(List.of());
        Problem warning = verify().splitHorizon();
        assertEquals(ProblemCode.DNS_SPLIT_HORIZON, warning.code());
        assertEquals("-", warning.args().get("found"));
        servers.resolved = Optional.of(List.of("of the router"));
        assertEquals("of the router", verify().splitHorizon().args().get("found"));
    }

    @Test
    void usesReachablePublicResolversOnlyForPublicCaOrSplitHorizonDns() throws Exception {
        assertFalse(verify().needsPublicResolvers(), "every query to an unreachable public resolver would time out");
        servers.publicResolverReachable = true;
        assertTrue(verify().needsPublicResolvers());
        authority = null;
        assertFalse(verify().needsPublicResolvers());
        servers.resolved = Optional.of(List.of());
        assertTrue(verify().needsPublicResolvers(), "the local resolver cannot see the domain's public records");
    }

    @Test
    void doesNotReportSplitHorizonWhenResolverCachedEarlierTestRecord() throws Exception {
        servers.resolved = Optional.of(List.of("hearth-rehearsal=of a minute ago"));
        assertNull(verify().splitHorizon());
    }

    private Result verify() throws ProblemException, InterruptedException {
        return new DnsCredentialVerifier((provider, secret) -> account, servers, () -> now, time -> sleeper.sleep(time))
                .test(
                        new Request(
                                new DnsProvider.Cloudflare(),
                                Secret.of("token"),
                                "home.example.com",
                                authority,
                                Duration.ofSeconds(30),
                                Duration.ofSeconds(1)),
                        (observations, after) -> polls.add(observations.stream()
                                .map(ServerPropagation::toString)
                                .toList()
                                .toString()));
    }

    private Problem assertFailsWith(ProblemCode code) {
        Problem problem = assertThrows(ProblemException.class, this::verify).problem();
        assertEquals(code, problem.code(), problem::toString);
        return problem;
    }

    private final class FakeDnsApi implements DnsApi {
        private final List<String> texts = new ArrayList<>();
        private final List<String> added = new ArrayList<>();
        private Instant since = Instant.MAX;
        private boolean mayAdd = true;
        private boolean mayRemove = true;
        private boolean closed;

        @Override
        public DnsZone findZone(String name) {
            return new DnsZone("Z1", "example.com");
        }

        @Override
        public List<String> listTxtRecords(DnsZone zone, String name) {
            assertEquals(NAME, name);
            return List.copyOf(texts);
        }

        @Override
        public void addTxtRecord(DnsZone zone, String name, String value) throws ProblemException {
            requirePermission(mayAdd, "add");
            texts.add(value);
            added.add(value);
            since = now;
        }

        @Override
        public void removeTxtRecord(DnsZone zone, String name, String value) throws ProblemException {
            requirePermission(mayRemove, "remove");
            texts.remove(value);
        }

        @Override
        public List<String> listAddressRecords(DnsZone zone, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void createAddressRecord(DnsZone zone, String name, Ipv4 address) {
            throw new UnsupportedOperationException();
        }

        private void requirePermission(boolean granted, String permission) throws ProblemException {
            if (!granted) {
                throw Problem.blocking(ProblemCode.DNS_CREDENTIAL_FORBIDDEN, Map.of("permission", permission))
                        .asException();
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private final class FakeNameServers implements DnsLookup {
        private final List<String> queriedZones = new ArrayList<>();
        private List<String> delegated = List.of("example.com");
        private Map<String, Duration> delays =
                Map.of("ns1.example.com", Duration.ofSeconds(2), "ns2.example.com", Duration.ofSeconds(5));
        private Optional<List<String>> resolved = Optional.empty();
        private List<String> authorities = List.of();
        private Problem failure;
        private boolean publicResolverReachable;
        private Map<String, String> cnames = Map.of();

        @Override
        public Optional<String> findCname(String name) {
            return Optional.ofNullable(cnames.getOrDefault(name, cnames.get("*" + name.substring(name.indexOf('.')))));
        }

        @Override
        public List<Ipv4> queryAddresses(NameServer server, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Ipv4> resolveAddresses(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public DnsLookup overHttps() {
            return this;
        }

        @Override
        public List<NameServer> findAuthoritativeServers(String zone) throws ProblemException {
            queriedZones.add(zone);
            if (!delegated.contains(zone)) {
                throw Problem.blocking(ProblemCode.DNS_NOT_DELEGATED, Map.of("zone", zone, "found", "com"))
                        .asException();
            }
            return List.of(
                    new NameServer("ns1.example.com", Ipv4.of("203.0.113.1")),
                    new NameServer("ns2.example.com", Ipv4.of("203.0.113.2")));
        }

        @Override
        public List<String> queryTxt(NameServer server, String name) throws ProblemException {
            if (failure != null && server.name().startsWith("ns2")) {
                throw failure.asException();
            }
            Duration delay = delays.get(server.name());
            return delay == null || account.since.plus(delay).isAfter(now) ? List.of() : List.copyOf(account.texts);
        }

        @Override
        public List<String> resolveTxt(String name) {
            return resolved.orElse(List.copyOf(account.texts));
        }

        @Override
        public boolean isPublicResolverReachable(String zone) {
            return publicResolverReachable && zone.equals("example.com");
        }

        @Override
        public List<String> findCaaRecords(String name) {
            return authorities;
        }
    }
}
