// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApi.DnsZone;
import dev.hearth.port.DnsApiFactory;
import dev.hearth.port.DnsCredentialTester.Request;
import dev.hearth.port.DnsCredentialTester.Result;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import dev.hearth.preflight.DnsCredentialVerifier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every pair of {@link DnsApiFactory} and {@link DnsLookup}, real or simulated. The zones
 * example.com and home.example.com must exist.
 */
public abstract class DnsContract {
    private static final String ZONE = "home.example.com";
    private static final String NAME = "_contract." + ZONE;

    protected abstract DnsApiFactory apis();

    protected abstract DnsLookup nameServers();

    protected abstract EngineClock clock();

    protected abstract DnsProvider provider();

    protected abstract Secret credential();

    /** Returns a credential that the provider rejects with {@link #wrongCredentialCode}. */
    protected abstract Secret wrongCredential();

    protected abstract ProblemCode wrongCredentialCode();

    @Test
    protected void findsMostSpecificZone() throws Exception {
        try (DnsApi api = apis().open(provider(), credential())) {
            assertEquals(ZONE, api.findZone(ZONE).name());
            assertEquals(ZONE, api.findZone("a.b." + ZONE).name());
            assertEquals("example.com", api.findZone("nothome.example.com").name());
            ProblemException missing = assertThrows(ProblemException.class, () -> api.findZone("example.org"));
            assertEquals(ProblemCode.DNS_ZONE_MISSING, missing.problem().code());
            assertEquals("example.org", missing.problem().args().get("domain"));
        }
    }

    @Test
    protected void addsAndRemovesTxtValuesIndependently() throws Exception {
        try (DnsApi api = apis().open(provider(), credential())) {
            DnsZone zone = api.findZone(NAME);
            assertEquals(List.of(), api.listTxtRecords(zone, NAME));
            api.addTxtRecord(zone, NAME, "one");
            api.addTxtRecord(zone, NAME, "two words");
            api.addTxtRecord(zone, NAME, "one");
            assertEquals(
                    List.of("one", "two words"),
                    api.listTxtRecords(zone, NAME).stream().sorted().toList());
            api.removeTxtRecord(zone, NAME, "one");
            api.removeTxtRecord(zone, NAME, "three");
            assertEquals(List.of("two words"), api.listTxtRecords(zone, NAME));
            api.removeTxtRecord(zone, NAME, "two words");
            assertEquals(List.of(), api.listTxtRecords(zone, NAME));
        }
    }

    @Test
    protected void propagatesChangesToEveryAuthoritativeServer() throws Exception {
        List<NameServer> servers = nameServers().findAuthoritativeServers(ZONE);
        assertFalse(servers.isEmpty());
        try (DnsApi api = apis().open(provider(), credential())) {
            DnsZone zone = api.findZone(NAME);
            api.addTxtRecord(zone, NAME, "seen");
            for (NameServer server : servers) {
                awaitTxtValues(server, List.of("seen"));
            }
            assertEquals(List.of("seen"), nameServers().resolveTxt(NAME));
            api.removeTxtRecord(zone, NAME, "seen");
            for (NameServer server : servers) {
                awaitTxtValues(server, List.of());
            }
        }
    }

    @Test
    protected void createsWildcardAddressRecord() throws Exception {
        try (DnsApi api = apis().open(provider(), credential())) {
            DnsZone zone = api.findZone(ZONE);
            assertEquals(List.of(), api.listAddressRecords(zone, "*." + ZONE));
            api.createAddressRecord(zone, "*." + ZONE, Ipv4.of("192.168.5.201"));
            assertEquals(List.of("A 192.168.5.201"), api.listAddressRecords(zone, "*." + ZONE));
        }
    }

    @Test
    protected void reportsUndelegatedName() {
        ProblemException problem =
                assertThrows(ProblemException.class, () -> nameServers().findAuthoritativeServers("nowhere." + ZONE));
        assertEquals(ProblemCode.DNS_NOT_DELEGATED, problem.problem().code());
        assertEquals(ZONE, problem.problem().args().get("found"));
    }

    @Test
    protected void reportsWrongCredentialAsNotRetryable() throws Exception {
        try (DnsApi api = apis().open(provider(), wrongCredential())) {
            ProblemException problem = assertThrows(ProblemException.class, () -> api.findZone(ZONE));
            assertEquals(wrongCredentialCode(), problem.problem().code());
            assertEquals(RetryHint.AFTER_FIX, problem.problem().retry());
        }
    }

    @Test
    protected void credentialCheckSeesRecordOnEveryServerAndRemovesIt() throws Exception {
        Request request = new Request(
                provider(),
                credential(),
                "lab." + ZONE,
                "letsencrypt.org",
                Duration.ofMinutes(1),
                Duration.ofMillis(200));
        Result result = new DnsCredentialVerifier(apis(), nameServers(), clock()::now, clock()::sleep)
                .test(request, (observations, after) -> {});
        assertEquals(ZONE, result.zone().name());
        assertEquals(
                nameServers().findAuthoritativeServers(ZONE),
                result.servers().stream()
                        .map(observation -> observation.server())
                        .toList());
        assertTrue(result.propagationTimes().startsWith("ns1."));
        assertNull(result.splitHorizon());
        try (DnsApi api = apis().open(provider(), credential())) {
            assertEquals(List.of(), api.listTxtRecords(result.zone(), request.recordName()));
        }
    }

    private void awaitTxtValues(NameServer server, List<String> expected) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!nameServers().queryTxt(server, NAME).equals(expected)) {
            assertTrue(System.nanoTime() < deadline, () -> server + " never had " + expected);
            clock().sleep(Duration.ofMillis(100));
        }
    }
}
