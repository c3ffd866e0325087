// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** A DNS provider API on loopback that replays recorded responses. The last response for a request is repeated. */
final class RecordedApiServer implements AutoCloseable {
    /** The requests received, such as {@code POST /zones/1/dns_records {"type":...}}. */
    final List<String> requests = Collections.synchronizedList(new ArrayList<>());

    final List<String> authorizations = Collections.synchronizedList(new ArrayList<>());

    /** The acme-dns user and key of each request. */
    final List<String> apiKeys = Collections.synchronizedList(new ArrayList<>());

    private record RecordedResponse(int status, Map<String, String> headers, String body) {}

    private final Map<String, Deque<RecordedResponse>> responses = new ConcurrentHashMap<>();
    private final HttpServer server;

    RecordedApiServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /**
     * Queues a response.
     *
     * @param request the method, path and query
     */
    RecordedApiServer on(String request, int status, String body, String... headers) {
        Map<String, String> headerMap = headers.length == 0 ? Map.of() : Map.of(headers[0], headers[1]);
        responses
                .computeIfAbsent(request, key -> new ArrayDeque<>())
                .add(new RecordedResponse(status, headerMap, body));
        return this;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add((request + " " + body).strip());
        authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        apiKeys.add(exchange.getRequestHeaders().getFirst("X-Api-User") + " "
                + exchange.getRequestHeaders().getFirst("X-Api-Key"));
        Deque<RecordedResponse> queue = responses.get(request);
        try (exchange) {
            RecordedResponse response = queue == null
                    ? new RecordedResponse(404, Map.of(), "not recorded: " + request)
                    : queue.size() > 1 ? queue.removeFirst() : queue.getFirst();
            response.headers().forEach(exchange.getResponseHeaders()::set);
            byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
