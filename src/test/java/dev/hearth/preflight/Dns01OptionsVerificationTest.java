// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.Dns01Options;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.DnsLookup;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.SimulatedFault;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests delegation and DNS over HTTPS against the simulated DNS. */
class Dns01OptionsVerificationTest {
    private static final String DELEGATED = "delegated.example.com";
    private static final String TARGET = "acme.home.example.com";
    private static final DnsProvider CLOUDFLARE = new DnsProvider.Cloudflare();

    @TempDir
    Path folder;

    private SimulatedHomelab homelab;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new FastForwardClock(), folder, SimulatorFixtures.RELEASES);
    }

    @Test
    void offersDelegationAndThenTestsTargetZone() throws Exception {
        Problem problem = failure(DELEGATED, Dns01Options.DEFAULT);
        assertEquals(ProblemCode.DNS_CHALLENGE_CNAME, problem.code());
        assertEquals(TARGET, problem.args().get("found"));
        assertEquals(
                "home.example.com",
                verify(CLOUDFLARE, DELEGATED, new Dns01Options(TARGET, false))
                        .zone()
                        .name());
    }

    @Test
    void reportsMissingOrDifferentCname() {
        assertEquals(
                "-",
                failure("example.com", new Dns01Options(TARGET, false)).args().get("found"));
        Problem problem = failure(DELEGATED, new Dns01Options("other.example.com", false));
        assertEquals(ProblemCode.DNS_CHALLENGE_CNAME_MISMATCH, problem.code());
        assertEquals(TARGET, problem.args().get("found"));
    }

    @Test
    void testsAcmeDnsAtItsOwnNameWithChallengeShapedValue() throws Exception {
        List<String> values = new ArrayList<>();
        DnsProvider account = new DnsProvider.AcmeDns("https://auth.example", "user", TARGET);
        verifier().test(request(account, DELEGATED, new Dns01Options(TARGET, false)), (servers, elapsed) -> {
            try {
                values.addAll(homelab.nameServers().resolveTxt(TARGET));
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        assertTrue(values.getFirst().matches("[A-Za-z0-9_-]{43}"), values::toString);
    }

    /** acme-dns responds to all other queries with NXDOMAIN, which a resolver caches for the whole name. */
    @Test
    void queriesOnlyTxtRecordOfAcmeDnsAccount() throws Exception {
        Set<String> queries = new HashSet<>();
        DnsLookup recording = (DnsLookup) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DnsLookup.class}, (proxy, method, arguments) -> {
                    if (List.of(arguments).contains(TARGET)) {
                        queries.add(method.getName());
                    }
                    return method.invoke(homelab.nameServers(), arguments);
                });
        DnsProvider account = new DnsProvider.AcmeDns("https://auth.example", "user", TARGET);

        new DnsCredentialVerifier(homelab.dns(), recording, homelab.clock()::now, homelab.clock()::sleep)
                .test(request(account, DELEGATED, new Dns01Options(TARGET, false)), (servers, elapsed) -> {});

        assertEquals(Set.of("queryTxt", "resolveTxt"), queries);
    }

    @Test
    void offersDnsOverHttpsWhenPort53IsBlocked() throws Exception {
        homelab.setFault(SimulatedFault.DNS_PORT_BLOCKED, true);
        assertEquals(
                ProblemCode.DNS_PORT_BLOCKED,
                failure("example.com", Dns01Options.DEFAULT).code());
        Duration firstQuery = verify(CLOUDFLARE, "example.com", new Dns01Options(null, true))
                .servers()
                .getFirst()
                .visibleAfter();
        assertTrue(firstQuery != null && firstQuery.toSeconds() >= 60, "an early query would cache a negative answer");
    }

    private Problem failure(String domain, Dns01Options dns01) {
        return assertThrows(ProblemException.class, () -> verify(CLOUDFLARE, domain, dns01))
                .problem();
    }

    private DnsCredentialTester.Result verify(DnsProvider provider, String domain, Dns01Options dns01)
            throws ProblemException, InterruptedException {
        return verifier().test(request(provider, domain, dns01), (servers, elapsed) -> {});
    }

    private DnsCredentialVerifier verifier() {
        return new DnsCredentialVerifier(
                homelab.dns(), homelab.nameServers(), homelab.clock()::now, homelab.clock()::sleep);
    }

    private static DnsCredentialTester.Request request(DnsProvider provider, String domain, Dns01Options dns01) {
        return new DnsCredentialTester.Request(
                provider,
                Secret.of("token"),
                domain,
                "letsencrypt.org",
                Duration.ofMinutes(3),
                Duration.ofSeconds(1),
                dns01);
    }
}
