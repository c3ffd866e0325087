// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.SimpleResolver;

/** Queries a loopback endpoint that relays RFC 8484 requests to a loopback DNS server. */
class DnsOverHttpsLookupIT {
    private LoopbackDnsServer zones;
    private HttpServer endpoint;

    @BeforeEach
    void start() throws Exception {
        zones = new LoopbackDnsServer("127.0.0.1", 0);
        zones.addZone(
                "example.com.",
                "example.com. 60 IN CAA 0 issue \"letsencrypt.org\"",
                "_acme-challenge.home.example.com. 60 IN CNAME Home.Example.net.",
                "_x.home.example.com. 60 IN TXT \"one\"");
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        endpoint.createContext("/dns-query", this::relay);
        endpoint.start();
    }

    @AfterEach
    void stop() throws Exception {
        endpoint.stop(0);
        zones.close();
    }

    @Test
    void usesSecondResolverWhenFirstFails() throws Exception {
        DnsLookup lookup = lookup("/missing", "/dns-query");
        DnsLookup.NameServer resolver =
                lookup.findAuthoritativeServers("example.com").getFirst();
        assertEquals(List.of("one"), lookup.queryTxt(resolver, "_x.home.example.com"));
        assertEquals(Optional.of("home.example.net"), lookup.findCname("_acme-challenge.home.example.com"));
        assertEquals(Optional.empty(), lookup.findCname("_acme-challenge.example.com"));
        assertEquals(List.of("issue \"letsencrypt.org\""), lookup.findCaaRecords("home.example.com"));
        assertEquals(
                Map.of("zone", "home.example.com", "found", "example.com"),
                assertThrows(ProblemException.class, () -> lookup.findAuthoritativeServers("home.example.com"))
                        .problem()
                        .args());
    }

    @Test
    void reportsUnreachableResolver() throws Exception {
        DnsLookup lookup = lookup("/missing");
        assertFalse(lookup.isPublicResolverReachable("example.com"));
        assertEquals(
                ProblemCode.DNS_UNREACHABLE,
                assertThrows(ProblemException.class, () -> lookup.findCname("example.com"))
                        .problem()
                        .code());
    }

    @Test
    void fallsBackToLocalResolverWhenDnsOverHttpsIsBlockedToo() throws Exception {
        DnsLookup lookup = lookup(List.of(zones.address()), "/missing");
        DnsLookup.NameServer resolver =
                lookup.findAuthoritativeServers("example.com").getFirst();
        assertEquals("local resolver", resolver.name());
        assertEquals(List.of("one"), lookup.queryTxt(resolver, "_x.home.example.com"));
        assertFalse(lookup.isPublicResolverReachable("example.com"));
    }

    private DnsLookup lookup(String... paths) {
        return lookup(List.of(), paths);
    }

    private DnsLookup lookup(List<InetSocketAddress> local, String... paths) {
        List<URI> resolvers = Stream.of(paths)
                .map(path ->
                        URI.create("http://127.0.0.1:" + endpoint.getAddress().getPort() + path))
                .toList();
        return new DnsJavaLookup(
                        new DnsClientConfig(zones.port(), List.of(), "127.0.0.1", () -> local),
                        Duration.ofSeconds(5),
                        resolvers)
                .overHttps();
    }

    private void relay(HttpExchange exchange) throws IOException {
        try (exchange) {
            SimpleResolver resolver = new SimpleResolver(zones.address());
            byte[] response = resolver.send(
                            new Message(exchange.getRequestBody().readAllBytes()))
                    .toWire();
            boolean accepted = "application/dns-message"
                    .equals(exchange.getRequestHeaders().getFirst("Content-Type"));
            exchange.sendResponseHeaders(accepted ? 200 : 415, response.length);
            exchange.getResponseBody().write(response);
        }
    }
}
