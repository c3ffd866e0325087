// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalNetwork.ApiPingResult;
import dev.hearth.port.LocalNetwork.HttpResult;
import dev.hearth.port.LocalNetwork.HttpTarget;
import dev.hearth.port.LocalNetwork.TcpProbeResult;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link LocalNetwork}, real or simulated, covering open, closed and unresponsive ports. */
public abstract class NetworkContract {
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

    /**
     * An address and port to probe.
     *
     * @param network a network configured with the API and web ports of that endpoint
     */
    public record TestEndpoint(LocalNetwork network, Ipv4 address, int port) {}

    protected abstract TestEndpoint openEndpoint() throws Exception;

    protected abstract TestEndpoint refusingEndpoint() throws Exception;

    /** Returns an endpoint that never responds. */
    protected abstract TestEndpoint unresponsiveEndpoint() throws Exception;

    /** Returns an endpoint where k3s serves the API port, with a certificate for {@code node1}. */
    protected abstract TestEndpoint k3sEndpoint() throws Exception;

    /** Returns an endpoint where another service uses the API port. */
    protected abstract TestEndpoint otherServiceEndpoint() throws Exception;

    /**
     * Returns an endpoint where a web server redirects {@code http://app.example.com/} to HTTPS and presents an
     * untrusted certificate.
     */
    protected abstract TestEndpoint webEndpoint() throws Exception;

    @Test
    protected void reportsListeningPortAsOpen() throws Exception {
        TcpProbeResult result = openEndpoint()
                .network()
                .probeTcp(openEndpoint().address(), openEndpoint().port(), LONG_TIMEOUT);
        assertEquals(TcpProbeResult.State.OPEN, result.state());
        assertNotNull(result.rtt());
    }

    @Test
    protected void reportsClosedPortAsRefused() throws Exception {
        TestEndpoint endpoint = refusingEndpoint();
        TcpProbeResult result = endpoint.network().probeTcp(endpoint.address(), endpoint.port(), LONG_TIMEOUT);
        assertEquals(TcpProbeResult.State.REFUSED, result.state());
        assertNotNull(result.rtt());
    }

    @Test
    protected void timesOutOnUnreachableHost() throws Exception {
        TestEndpoint endpoint = unresponsiveEndpoint();
        TcpProbeResult result = endpoint.network().probeTcp(endpoint.address(), endpoint.port(), SHORT_TIMEOUT);
        assertEquals(TcpProbeResult.State.NO_RESPONSE, result.state());
        assertNull(result.rtt());
    }

    @Test
    protected void returnsPingResultSansAndCaChecksumOfK3sServer() throws Exception {
        TestEndpoint endpoint = k3sEndpoint();
        ApiPingResult response =
                endpoint.network().pingApi(endpoint.address(), LONG_TIMEOUT).orElseThrow();
        assertTrue(response.pong());
        assertTrue(response.sans().contains("node1"), response.sans().toString());
        assertTrue(response.caSha256().matches("[0-9a-f]{64}"), response.caSha256());
    }

    @Test
    protected void reportsOtherServiceOnApiPort() throws Exception {
        TestEndpoint endpoint = otherServiceEndpoint();
        Problem problem = assertThrows(
                        ProblemException.class, () -> endpoint.network().pingApi(endpoint.address(), LONG_TIMEOUT))
                .problem();
        assertEquals(ProblemCode.API_NOT_KUBERNETES, problem.code());
        assertEquals(endpoint.address().toString(), problem.args().get("address"));
        assertEquals("HTTP 200 text/html", problem.args().get("found"));
    }

    @Test
    protected void returnsEmptyWhenApiPortDoesNotRespond() throws Exception {
        assertEquals(
                Optional.empty(),
                refusingEndpoint().network().pingApi(refusingEndpoint().address(), LONG_TIMEOUT));
        assertEquals(
                Optional.empty(),
                unresponsiveEndpoint().network().pingApi(unresponsiveEndpoint().address(), SHORT_TIMEOUT));
    }

    @Test
    protected void returnsWebResponseAndCertificateForHost() throws Exception {
        TestEndpoint endpoint = webEndpoint();
        HttpResult plain = endpoint.network()
                .httpGet(new HttpTarget(endpoint.address(), "app.example.com", false, "/"), LONG_TIMEOUT)
                .orElseThrow();
        assertEquals(308, plain.status());
        assertEquals(
                Map.of("location", "https://app.example.com/"),
                Map.of("location", plain.headers().get("location")));
        assertEquals(Optional.empty(), plain.certificate());

        LocalNetwork.ServerCertificate certificate = endpoint.network()
                .httpGet(new HttpTarget(endpoint.address(), "app.example.com", true, "/"), LONG_TIMEOUT)
                .orElseThrow()
                .certificate()
                .orElseThrow();
        assertEquals("TRAEFIK DEFAULT CERT", certificate.issuer());
        assertTrue(certificate.notAfter().isAfter(java.time.Instant.now()));
    }

    @Test
    protected void returnsEmptyWhenWebPortsAreClosed() throws Exception {
        TestEndpoint endpoint = refusingEndpoint();
        for (boolean tls : new boolean[] {false, true}) {
            assertEquals(
                    Optional.empty(),
                    endpoint.network()
                            .httpGet(new HttpTarget(endpoint.address(), "app.example.com", tls, "/"), SHORT_TIMEOUT));
        }
    }

    @Test
    protected void resolvesLiteralAddressToItself() throws Exception {
        Ipv4 address = Ipv4.of("192.168.5.77");
        assertEquals(Optional.of(address), openEndpoint().network().resolve("192.168.5.77"));
    }
}
