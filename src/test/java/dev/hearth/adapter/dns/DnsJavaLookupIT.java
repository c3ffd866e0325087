// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup.NameServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Uses three servers: one for the root and com, one for the domain, and the local resolver. */
class DnsJavaLookupIT {
    private LoopbackDnsServer rootServer;
    private LoopbackDnsServer domainServer;
    private LoopbackDnsServer localResolver;
    private DnsJavaLookup servers;

    @BeforeEach
    void start() throws Exception {
        localResolver = new LoopbackDnsServer("127.0.0.3", 0);
        localResolver.addZone(
                ".",
                ". 60 IN NS a.root.example.",
                "a.root.example. 60 IN A 127.0.0.1",
                "ns2.elsewhere.example. 60 IN A 127.0.0.2",
                "nas.home.example.com. 60 IN A 192.168.5.40",
                "alias.home.example.com. 60 IN CAA 0 issue \"pki.example\"",
                "_x.home.example.com. 60 IN TXT \"of the router\"");
        rootServer = new LoopbackDnsServer("127.0.0.1", localResolver.port());
        rootServer.addZone(
                ".",
                ". 60 IN NS a.root.example.",
                "com. 60 IN NS a.root.example.",
                "a.root.example. 60 IN A 127.0.0.1");
        rootServer.addZone(
                "com.",
                "com. 60 IN NS a.root.example.",
                "example.com. 60 IN NS ns1.example.com.",
                "example.com. 60 IN NS ns2.elsewhere.example.",
                "ns1.example.com. 60 IN A 127.0.0.2");
        domainServer = new LoopbackDnsServer("127.0.0.2", localResolver.port());
        domainServer.addZone(
                "example.com.",
                "example.com. 60 IN NS ns1.example.com.",
                "example.com. 60 IN NS ns2.elsewhere.example.",
                "_x.home.example.com. 60 IN TXT \"one\" \" and more\"",
                "_x.home.example.com. 60 IN TXT \"two\"",
                "example.com. 60 IN CAA 0 issue \"letsencrypt.org\"",
                "example.com. 60 IN CAA 0 issuewild \";\"",
                "alias.home.example.com. 60 IN CNAME elsewhere.example.");
        servers = new DnsJavaLookup(
                new DnsClientConfig(
                        localResolver.port(), List.of(), "127.0.0.2", () -> List.of(localResolver.address())),
                Duration.ofMillis(700),
                List.of());
    }

    @AfterEach
    void stop() throws Exception {
        localResolver.close();
        rootServer.close();
        domainServer.close();
    }

    @Test
    void findsAuthoritativeServersWithAndWithoutGlue() throws Exception {
        assertEquals(
                List.of(
                        new NameServer("ns1.example.com", Ipv4.of("127.0.0.2")),
                        new NameServer("ns2.elsewhere.example", Ipv4.of("127.0.0.2"))),
                servers.findAuthoritativeServers("example.com"));
        assertEquals(
                List.of("QUERY com. NS", "QUERY example.com. NS"),
                rootServer.queries.stream().distinct().toList());
        assertEquals(
                List.of("QUERY . NS RD", "QUERY ns2.elsewhere.example. A RD"),
                localResolver.queries.stream().distinct().toList());
    }

    @Test
    void findsCnameAtAuthoritativeServer() throws Exception {
        assertEquals(Optional.of("elsewhere.example"), servers.findCname("alias.home.example.com"));
        assertEquals(Optional.empty(), servers.findCname("_acme-challenge.home.example.com"));
    }

    @Test
    void fallsBackToKnownRootsWhenResolverFails() throws Exception {
        localResolver.rcode = org.xbill.DNS.Rcode.SERVFAIL;
        DnsJavaLookup withoutResolver = new DnsJavaLookup(
                new DnsClientConfig(
                        localResolver.port(),
                        List.of("127.0.0.1"),
                        "127.0.0.2",
                        () -> List.of(localResolver.address())),
                Duration.ofMillis(700),
                List.of());
        assertEquals(
                List.of(new NameServer("ns1.example.com", Ipv4.of("127.0.0.2"))),
                withoutResolver.findAuthoritativeServers("example.com"));
    }

    @Test
    void publicResolverIsUsableOnlyWhenItRespondsSuccessfully() throws Exception {
        assertTrue(servers.isPublicResolverReachable("example.com"));
        assertEquals(
                List.of("QUERY example.com. SOA RD"),
                domainServer.queries.stream().distinct().toList());
        domainServer.rcode = org.xbill.DNS.Rcode.REFUSED;
        assertFalse(servers.isPublicResolverReachable("example.com"));
        domainServer.close();
        assertFalse(servers.isPublicResolverReachable("example.com"));
    }

    @Test
    void reportsNameInsideZoneAsNotDelegated() {
        Problem problem = assertProblem(
                ProblemCode.DNS_NOT_DELEGATED, () -> servers.findAuthoritativeServers("home.example.com"));
        assertEquals("example.com", problem.args().get("found"));
        assertEquals(
                "com",
                assertProblem(ProblemCode.DNS_NOT_DELEGATED, () -> servers.findAuthoritativeServers("nobody.com"))
                        .args()
                        .get("found"));
    }

    @Test
    void joinsTxtStringsAndQueriesWithoutRecursion() throws Exception {
        NameServer server = servers.findAuthoritativeServers("example.com").getFirst();
        assertEquals(List.of("one and more", "two"), servers.queryTxt(server, "_x.home.example.com"));
        assertEquals("QUERY _x.home.example.com. TXT", domainServer.queries.getLast());
        assertEquals(List.of(), servers.queryTxt(server, "_y.home.example.com"));
    }

    @Test
    void retriesTruncatedResponseOverTcp() throws Exception {
        NameServer server = servers.findAuthoritativeServers("example.com").getFirst();
        domainServer.truncating = true;
        assertEquals(List.of("one and more", "two"), servers.queryTxt(server, "_x.home.example.com"));
    }

    @Test
    void rejectsNonAuthoritativeResponse() throws Exception {
        NameServer server = servers.findAuthoritativeServers("example.com").getFirst();
        domainServer.nonAuthoritative = true;
        Problem problem =
                assertProblem(ProblemCode.DNS_UNREACHABLE, () -> servers.queryTxt(server, "_x.home.example.com"));
        assertTrue(problem.detail().contains("AA"), problem::detail);
    }

    @Test
    void doesNotTreatNonAuthoritativeNxdomainAsMissingDelegation() {
        rootServer.nonAuthoritative = true;
        Problem problem =
                assertProblem(ProblemCode.DNS_UNREACHABLE, () -> servers.findAuthoritativeServers("nobody.com"));
        assertEquals("NXDOMAIN, without authority (AA)", problem.detail());
    }

    @Test
    void reportsServerNameOnTimeout() throws Exception {
        NameServer server = servers.findAuthoritativeServers("example.com").getFirst();
        domainServer.dropQuery = query -> true;
        assertEquals(
                "ns1.example.com",
                assertProblem(ProblemCode.DNS_UNREACHABLE, () -> servers.queryTxt(server, "_x.home.example.com"))
                        .args()
                        .get("server"));
        rootServer.dropQuery = query -> true;
        assertEquals(
                "a.root.example",
                assertProblem(ProblemCode.DNS_UNREACHABLE, () -> servers.findAuthoritativeServers("example.com"))
                        .args()
                        .get("server"));
    }

    @Test
    void returnsClosestCaaRecords() throws Exception {
        List<String> records = List.of("issue \"letsencrypt.org\"", "issuewild \";\"");
        assertEquals(
                records,
                servers.findCaaRecords("home.example.com").stream().sorted().toList());
        assertEquals(
                records,
                servers.findCaaRecords("*.example.com").stream().sorted().toList());
        assertEquals(List.of("issue \"pki.example\""), servers.findCaaRecords("alias.home.example.com"));
        assertEquals(List.of(), servers.findCaaRecords("nobody.com"));
    }

    @Test
    void resolvesTxtThroughLocalResolver() throws Exception {
        assertEquals(List.of("of the router"), servers.resolveTxt("_x.home.example.com"));
        localResolver.dropQuery = query -> true;
        assertEquals(List.of(), servers.resolveTxt("_x.home.example.com"));
    }

    private static Problem assertProblem(ProblemCode code, Executable call) {
        Problem problem = assertThrows(ProblemException.class, call).problem();
        assertEquals(code, problem.code(), problem::toString);
        return problem;
    }
}
