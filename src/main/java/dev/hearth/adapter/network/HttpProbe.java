// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.adapter.TimeLimiter;
import dev.hearth.port.LocalNetwork.HttpResult;
import dev.hearth.port.LocalNetwork.HttpTarget;
import dev.hearth.port.LocalNetwork.ServerCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Sends one HTTP request (RFC 9112) over a raw socket and reads only the response headers. The JDK's clients always
 * resolve the host name, and this probe must work before DNS has a record for it.
 */
final class HttpProbe {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})(?: .*)?");
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=((?:\\\\.|[^,])*)");
    private static final int MAX_HEADERS = 200;
    private static final int SAN_DNS_NAME = 2;

    private HttpProbe() {}

    static Optional<HttpResult> probe(HttpTarget page, int port, Duration timeout) throws InterruptedException {
        try {
            return TimeLimiter.call(
                    timeout.multipliedBy(2).plus(TimeLimiter.TLS_GRACE_PERIOD),
                    () -> get(page, port, (int) timeout.toMillis()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<HttpResult> get(HttpTarget page, int port, int timeoutMillis) throws IOException {
        InspectingTrustManager trustManager = new InspectingTrustManager();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(page.address().toString(), port), timeoutMillis);
            plain.setSoTimeout(timeoutMillis);
            if (!page.tls()) {
                return requestHeaders(plain, page, null);
            }
            try (SSLSocket tls =
                    (SSLSocket) trustManager.socketFactory().createSocket(plain, page.host(), port, true)) {
                SSLParameters parameters = tls.getSSLParameters();
                parameters.setServerNames(List.of(new SNIHostName(page.host())));
                tls.setSSLParameters(parameters);
                tls.startHandshake();
                return requestHeaders(tls, page, describeCertificate((X509Certificate[])
                        tls.getSession().getPeerCertificates()));
            }
        }
    }

    private static Optional<HttpResult> requestHeaders(
            Socket socket, HttpTarget page, @Nullable ServerCertificate certificate) throws IOException {
        String request = "GET " + page.path() + " HTTP/1.1\r\nHost: " + page.host()
                + "\r\nUser-Agent: Hearth\r\nAccept: */*\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        Matcher status =
                STATUS_LINE.matcher(Optional.ofNullable(lines.readLine()).orElse(""));
        if (!status.matches()) {
            return Optional.empty();
        }
        Map<String, String> headers = new HashMap<>();
        for (String line = lines.readLine();
                line != null && !line.isEmpty() && headers.size() < MAX_HEADERS;
                line = lines.readLine()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.put(
                        line.substring(0, colon).toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip());
            }
        }
        return Optional.of(
                new HttpResult(Integer.parseInt(status.group(1)), headers, Optional.ofNullable(certificate)));
    }

    private static ServerCertificate describeCertificate(X509Certificate[] chain) throws IOException {
        try {
            X509Certificate leaf = chain[0];
            Matcher issuer = COMMON_NAME.matcher(leaf.getIssuerX500Principal().getName());
            return new ServerCertificate(
                    dnsNames(leaf),
                    issuer.find()
                            ? issuer.group(1)
                            : leaf.getIssuerX500Principal().getName(),
                    leaf.getNotAfter().toInstant(),
                    Base64.getEncoder().encodeToString(leaf.getEncoded()));
        } catch (CertificateEncodingException | CertificateParsingException e) {
            throw new IOException(e);
        }
    }

    private static List<String> dnsNames(X509Certificate certificate) throws CertificateParsingException {
        return Optional.ofNullable(certificate.getSubjectAlternativeNames()).stream()
                .flatMap(java.util.Collection::stream)
                .filter(name -> name.get(0).equals(SAN_DNS_NAME))
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }
}
