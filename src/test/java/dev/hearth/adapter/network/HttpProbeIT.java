// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork.HttpResult;
import dev.hearth.port.LocalNetwork.HttpTarget;
import dev.hearth.port.LocalNetwork.ServerCertificate;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.ExtendedSSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a browser would get, before DNS has a record. The connection goes to the IP address, and the host name
 * appears only in the request.
 */
class HttpProbeIT {
    private static final Ipv4 LOOPBACK = Ipv4.of("127.0.0.1");
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);
    private static final String HOST = "app.example.com";

    @Test
    void sendsHostNameInSniAndHostHeader() throws Exception {
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        try (LoopbackWebServer server = LoopbackWebServer.tls("web").handle("/", exchange -> {
            var session = (ExtendedSSLSession) ((com.sun.net.httpserver.HttpsExchange) exchange).getSSLSession();
            requests.add(session.getRequestedServerNames() + " "
                    + exchange.getRequestHeaders().getFirst("Host") + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        })) {
            assertEquals(
                    200, probe(server.port(), true, "/path?x=1").orElseThrow().status());
            assertEquals("[type=host_name (0), value=app.example.com] app.example.com /path?x=1", requests.take());
        }
    }

    @Test
    void returnsPresentedCertificate() throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = HttpProbeIT.class.getResourceAsStream("web.p12")) {
            keys.load(in, "changeit".toCharArray());
        }
        X509Certificate certificate = (X509Certificate) keys.getCertificate("web");
        try (LoopbackWebServer server = LoopbackWebServer.tls("web").stub("/", 200, "text/plain", "x")) {
            ServerCertificate presented =
                    probe(server.port(), true, "/").orElseThrow().certificate().orElseThrow();
            assertEquals(
                    new ServerCertificate(
                            List.of(HOST, "*.example.com"),
                            "TRAEFIK DEFAULT CERT",
                            certificate.getNotAfter().toInstant(),
                            Base64.getEncoder().encodeToString(certificate.getEncoded())),
                    presented);
        }
    }

    @Test
    void lowercasesHeaderNamesAndKeepsLastValue() throws Exception {
        HttpResult response = probeRawResponse(
                        "HTTP/1.1 301 Moved\r\nX-Frame-Options:  DENY \r\nX-One: a\r\nx-one: b\r\nno header\r\n\r\nX-Body: y\r\n")
                .orElseThrow();
        assertEquals(301, response.status());
        assertEquals(java.util.Map.of("x-frame-options", "DENY", "x-one", "b"), response.headers());
        assertEquals(Optional.empty(), response.certificate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SSH-2.0-OpenSSH_9.2\r\n", "HTTP/2 200\r\n\r\n", "HTTP/1.1 2000 x\r\n\r\n", "<html>"})
    void returnsEmptyForNonHttpResponse(String rawResponse) throws Exception {
        assertEquals(Optional.empty(), probeRawResponse(rawResponse));
    }

    @Test
    void returnsEmptyForTlsRequestToPlainServer() throws Exception {
        try (LoopbackWebServer server = LoopbackWebServer.plain().stub("/", 200, "text/plain", "x")) {
            assertEquals(
                    Optional.empty(),
                    HttpProbe.probe(new HttpTarget(LOOPBACK, HOST, true, "/"), server.port(), Duration.ofSeconds(1)));
            assertFalse(probe(server.port(), false, "/").isEmpty());
        }
    }

    @Test
    void returnsEmptyWhenServerAcceptsButNeverResponds() throws Exception {
        try (ServerSocket unresponsive =
                new ServerSocket(0, 50, LoopbackWebServer.address().getAddress())) {
            for (boolean tls : new boolean[] {false, true}) {
                assertEquals(
                        Optional.empty(),
                        HttpProbe.probe(
                                new HttpTarget(LOOPBACK, HOST, tls, "/"),
                                unresponsive.getLocalPort(),
                                Duration.ofMillis(300)));
            }
        }
    }

    private static Optional<HttpResult> probe(int port, boolean tls, String path) throws Exception {
        return HttpProbe.probe(new HttpTarget(LOOPBACK, HOST, tls, path), port, LONG_TIMEOUT);
    }

    /** Probes a server that sends exactly the given response. */
    private static Optional<HttpResult> probeRawResponse(String rawResponse) throws Exception {
        try (ServerSocket server =
                new ServerSocket(0, 50, LoopbackWebServer.address().getAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket client = server.accept()) {
                    client.getInputStream().readNBytes(5);
                    client.getOutputStream().write(rawResponse.getBytes(StandardCharsets.UTF_8));
                    client.shutdownOutput();
                    client.getInputStream().readAllBytes();
                } catch (java.io.IOException e) {
                    // The test detects the missing response.
                }
            });
            return probe(server.getLocalPort(), false, "/");
        }
    }
}
