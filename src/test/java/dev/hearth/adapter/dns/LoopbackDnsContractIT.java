// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.contract.DnsContract;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.TsigAlgorithm;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.port.DnsApiFactory;
import dev.hearth.port.DnsLookup;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;

/**
 * Runs the contract with the real adapters against two loopback name servers: a root server, and one that hosts the
 * domain and acts as the local resolver.
 */
class LoopbackDnsContractIT extends DnsContract {
    private static final byte[] KEY =
            "0123456789abcdef0123456789abcdef".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    private LoopbackDnsServer domain;
    private LoopbackDnsServer root;
    private DnsJavaLookup servers;

    @BeforeEach
    void start() throws Exception {
        domain = new LoopbackDnsServer("127.0.0.1", 0);
        domain.addZone(
                "example.com.",
                "example.com. 60 IN NS ns1.example.com.",
                "ns1.example.com. 60 IN A 127.0.0.1",
                "home.example.com. 60 IN NS ns1.example.com.");
        domain.addZone("com.");
        domain.addZone("home.example.com.", "home.example.com. 60 IN NS ns1.example.com.");
        domain.addKey("hearth.", TSIG.HMAC_SHA256, KEY, Duration.ZERO);
        domain.updateKeys.add(Name.fromString("hearth."));
        root = new LoopbackDnsServer("127.0.0.2", domain.port());
        root.addZone(".", "com. 60 IN NS ns1.example.com.", "ns1.example.com. 60 IN A 127.0.0.1");
        servers = new DnsJavaLookup(
                new DnsClientConfig(domain.port(), List.of("127.0.0.2"), "127.0.0.1", () -> List.of(domain.address())),
                Duration.ofSeconds(2),
                List.of());
    }

    @AfterEach
    void stop() throws Exception {
        domain.close();
        root.close();
    }

    @Override
    protected DnsApiFactory apis() {
        return new DnsProviderApiFactory();
    }

    @Override
    protected DnsLookup nameServers() {
        return servers;
    }

    @Override
    protected EngineClock clock() {
        return EngineClock.system();
    }

    @Override
    protected DnsProvider provider() {
        return new DnsProvider.Rfc2136("127.0.0.1", domain.port(), "hearth.", TsigAlgorithm.HMAC_SHA256);
    }

    @Override
    protected Secret credential() {
        return Secret.of(Base64.getEncoder().encodeToString(KEY));
    }

    @Override
    protected Secret wrongCredential() {
        return Secret.of("AAAA" + credential().revealText().substring(4));
    }

    @Override
    protected ProblemCode wrongCredentialCode() {
        return ProblemCode.DNS_TSIG_SECRET_WRONG;
    }
}
