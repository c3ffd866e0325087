// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A Kubernetes API server on loopback that sends stubbed responses. Like k3s, it requires a TLS client certificate.
 *
 * <p>The keys and certificates in the resources were generated for these tests with openssl, are valid for 100 years,
 * and grant access to nothing.
 */
final class FakeApiServer implements AutoCloseable {
    private static final char[] PASSWORD = "changeit".toCharArray();
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();
    final CopyOnWriteArrayList<String> requests = new CopyOnWriteArrayList<>();
    final CopyOnWriteArrayList<String> bodies = new CopyOnWriteArrayList<>();
    final CopyOnWriteArrayList<String> clientSubjects = new CopyOnWriteArrayList<>();

    private record Reply(int status, String body) {}

    private FakeApiServer(HttpsServer server) {
        this.server = server;
    }

    /** Starts a server with the certificate and key from the named .p12 resource. */
    static FakeApiServer start(String keyStoreName) throws IOException, GeneralSecurityException {
        return start(keyStoreName, 0);
    }

    /**
     * Starts a server on a given port.
     *
     * @param port 0 for any free port
     */
    static FakeApiServer start(String keyStoreName, int port) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
        SSLContext tls = sslContext(keyStoreName);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                var ssl = tls.getDefaultSSLParameters();
                ssl.setNeedClientAuth(true);
                parameters.setSSLParameters(ssl);
            }
        });
        FakeApiServer api = new FakeApiServer(server);
        server.createContext("/", api::respond);
        server.setExecutor(api.threads);
        server.start();
        return api;
    }

    /**
     * Stubs a response.
     *
     * @param request the method, path and query, such as {@code GET /version}; without a query it matches any query
     */
    FakeApiServer reply(String request, int status, String body) {
        replies.put(request, new Reply(status, body));
        return this;
    }

    /** Registers a handler for a path that needs more than one fixed response. */
    void handle(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    int port() {
        return server.getAddress().getPort();
    }

    static Secret kubeconfig() throws IOException {
        return kubeconfig("cluster-ca");
    }

    /** Returns a kubeconfig whose CA certificate is the named .crt resource. */
    static Secret kubeconfig(String caName) throws IOException {
        try (InputStream in = resource("k3s.yaml");
                InputStream certificate = resource(caName + ".crt")) {
            String data = Base64.getEncoder().encodeToString(certificate.readAllBytes());
            return Secret.of(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("(certificate-authority-data: ).*", "$1" + data));
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        clientSubjects.add(
                ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName());
        String path =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        String query = exchange.getRequestURI().getQuery();
        String request = query == null ? path : path + "?" + query;
        requests.add(request);
        bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        Reply reply = replies.getOrDefault(request, replies.getOrDefault(path, new Reply(404, "404 page not found\n")));
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders()
                .set("Content-Type", reply.body().startsWith("{") ? "application/json" : "text/plain");
        exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static SSLContext sslContext(String keyStoreName) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = resource(keyStoreName + ".p12")) {
            store.load(in, PASSWORD);
        }
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(store, PASSWORD);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null);
        try (InputStream in = resource("cluster-ca.crt")) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(FakeApiServer.class.getResourceAsStream(name), name);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
