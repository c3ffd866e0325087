// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.adapter.TimeLimiter;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.LocalNetwork.ApiPingResult;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Probes the address where a Kubernetes API server is expected, with the same first requests as a k3s join: /ping, then
 * /cacerts.
 */
record ApiServerProbe(int port) {
    private static final int BODY_LIMIT = 1 << 20;
    private static final String CACERTS_PATH = "/cacerts";
    private static final int SAN_DNS_NAME = 2;
    private static final int SAN_IP_ADDRESS = 7;

    Optional<ApiPingResult> probe(Ipv4 address, Duration timeout) throws ProblemException, InterruptedException {
        InspectingTrustManager trustManager = new InspectingTrustManager();
        ProbeResponse ping;
        try {
            ping = TimeLimiter.call(overallTimeout(timeout), () -> get(address, "/ping", timeout, trustManager));
        } catch (SSLException e) {
            if (isDisconnect(e)) {
                return Optional.empty();
            }
            throw notKubernetes(address, "no TLS", e);
        } catch (IOException e) {
            return Optional.empty();
        }
        boolean pong = ping.status() == 200 && ping.text().strip().equals("pong");
        boolean starting = ping.status() >= 500;
        boolean anonymousRefused =
                ping.text().contains("\"kind\"") && ping.text().contains("\"Status\"");
        if (!pong && !starting && !anonymousRefused) {
            throw notKubernetes(address, "HTTP " + ping.status() + " " + ping.type(), null);
        }
        return Optional.of(new ApiPingResult(pong, ping.sans(), pong ? caSha256(address, timeout, trustManager) : ""));
    }

    /** Hashes the CA bundle as k3s does. Reuses the connection. */
    private String caSha256(Ipv4 address, Duration timeout, InspectingTrustManager trustManager)
            throws InterruptedException {
        try {
            ProbeResponse response =
                    TimeLimiter.call(overallTimeout(timeout), () -> get(address, CACERTS_PATH, timeout, trustManager));
            return response.status() == 200 && response.text().startsWith("-----BEGIN CERTIFICATE-----")
                    ? K3sCaHash.of(response.body())
                    : "";

        } catch (IOException e) {
            return "";
        }
    }

    /**
     * The socket timeouts apply to connecting and to each read. This limit stops a server that sends data very slowly.
     */
    private static Duration overallTimeout(Duration timeout) {
        return timeout.multipliedBy(2).plus(TimeLimiter.TLS_GRACE_PERIOD);
    }

    private ProbeResponse get(Ipv4 address, String path, Duration timeout, InspectingTrustManager trustManager)
            throws IOException {
        URI uri = URI.create("https://" + address + ":" + port + path);
        HttpsURLConnection connection = (HttpsURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(trustManager.socketFactory());
        connection.setHostnameVerifier((host, session) -> true);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        boolean lastRequest = path.equals(CACERTS_PATH);
        if (lastRequest) {
            connection.setRequestProperty("Connection", "close");
        }
        try {
            int status = connection.getResponseCode();
            List<String> sans =
                    trustManager.serverCertificate().map(ApiServerProbe::sans).orElse(List.of());
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] bytes = body == null ? new byte[0] : body.readNBytes(BODY_LIMIT);
                String type = connection.getContentType();
                return new ProbeResponse(status, type == null ? "" : type, bytes, sans);
            }
        } finally {
            if (lastRequest) {
                connection.disconnect();
            }
        }
    }

    private record ProbeResponse(
            int status,
            String type,
            @SuppressWarnings("ArrayRecordComponent") byte[] body,
            List<String> sans) {
        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    private static List<String> sans(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.get(0).equals(SAN_DNS_NAME)
                                    || name.get(0).equals(SAN_IP_ADDRESS))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /**
     * Returns whether the peer closed the connection, as a starting or stopping server does, as opposed to speaking
     * another protocol.
     */
    private static boolean isDisconnect(SSLException e) {
        return e.getCause() instanceof EOFException || e.getCause() instanceof SocketException;
    }

    private static ProblemException notKubernetes(Ipv4 address, String found, @Nullable Exception cause) {
        Map<String, String> args = Map.of("address", address.toString(), "found", found.strip());
        return new ProblemException(Problem.blocking(ProblemCode.API_NOT_KUBERNETES, args), cause);
    }
}
