// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.Dns01Options;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoveryKitSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.SimulatedFault;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetUpDnsTest {
    private static final Ipv4 INGRESS = Ipv4.of("192.168.5.201");
    private static final DnsProvider PROVIDER = new DnsProvider.Cloudflare();
    private static final PlatformSpec PLATFORM = platform("home.example.com", Dns01Options.DEFAULT);

    @TempDir
    Path folder;

    private SimulatedHomelab homelab;
    private SetUpDns dns;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new FastForwardClock(), folder, SimulatorFixtures.RELEASES);
        homelab.secrets().put(SecretRef.dnsCredential(), Secret.of("token"));
        dns = new SetUpDns(homelab.dns(), homelab.nameServers(), homelab.secrets(), homelab.clock());
    }

    @Test
    void createsRecordOnceAndOnlyWhenAsked() throws Exception {
        assertEquals(List.of(ProblemCode.DNS_NAME_UNRESOLVED), codes(dns.check(PLATFORM, INGRESS)));
        assertEquals(new SetUpDns.Result(true, true, List.of()), dns.createRecord(PLATFORM, INGRESS));
        assertEquals(new SetUpDns.Result(false, true, List.of()), dns.createRecord(PLATFORM, INGRESS));
    }

    @Test
    void keepsExistingRecord() throws Exception {
        Ipv4 other = Ipv4.of("192.168.5.9");
        assertTrue(dns.createRecord(PLATFORM, other).created());
        SetUpDns.Result result = dns.createRecord(PLATFORM, INGRESS);
        assertEquals(List.of(ProblemCode.DNS_RECORD_EXISTS, ProblemCode.DNS_NAME_UNRESOLVED), codes(result));
        assertEquals("A 192.168.5.9", result.problems().getFirst().args().get("found"));
        assertTrue(dns.check(PLATFORM, other).resolves());
    }

    @Test
    void fallsBackToInstructionsForTxtOnlyCredential() throws Exception {
        homelab.setFault(SimulatedFault.DNS_KEY_TXT_ONLY, true);
        assertEquals(
                ProblemCode.DNS_RECORD_FORBIDDEN,
                codes(dns.createRecord(PLATFORM, INGRESS)).getFirst());
    }

    @Test
    void fallsBackToInstructionsForZoneAtAnotherProvider() throws Exception {
        PlatformSpec delegated = platform("home.example.org", new Dns01Options("acme.example.com", false));
        assertEquals(
                ProblemCode.DNS_RECORD_UNMANAGED,
                codes(dns.createRecord(delegated, INGRESS)).getFirst());
    }

    @Test
    void recognizesRebindProtectionOnlyIfPublicRecordIsVisible() throws Exception {
        homelab.setFault(SimulatedFault.DNS_REBIND_PROTECTION, true);
        assertEquals(List.of(ProblemCode.DNS_NAME_UNRESOLVED), codes(dns.check(PLATFORM, INGRESS)));
        assertEquals(List.of(ProblemCode.DNS_REBIND_PROTECTION), codes(dns.createRecord(PLATFORM, INGRESS)));

        homelab.setFault(SimulatedFault.DNS_PORT_BLOCKED, true);
        assertEquals(List.of(ProblemCode.DNS_NAME_UNRESOLVED), codes(dns.check(PLATFORM, INGRESS)));
        PlatformSpec overHttps = platform("home.example.com", new Dns01Options(null, true));
        assertEquals(List.of(ProblemCode.DNS_REBIND_PROTECTION), codes(dns.check(overHttps, INGRESS)));
    }

    private static List<ProblemCode> codes(SetUpDns.Result result) {
        assertTrue(result.problems().stream().noneMatch(Problem::isBlocking));
        return result.problems().stream().map(Problem::code).toList();
    }

    private static PlatformSpec platform(String domain, Dns01Options dns01) {
        return new PlatformSpec(
                domain,
                new CertificateSource.Acme(null, PROVIDER, AcmeServers.LETS_ENCRYPT, dns01),
                new GitTarget.None(),
                new RecoveryKitSpec("kit.age", null, null),
                List.of(),
                false);
    }
}
