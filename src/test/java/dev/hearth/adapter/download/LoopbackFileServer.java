// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** A loopback HTTP server that sends the responses a test configures and records the requests. */
final class LoopbackFileServer implements AutoCloseable {
    /** The path and Range header of every request, such as {@code /k3s bytes=5-}. */
    final List<String> requests = Collections.synchronizedList(new ArrayList<>());

    private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
    private final HttpServer server;

    LoopbackFileServer(HttpServer server) {
        this.server = server;
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    static LoopbackFileServer plain() throws IOException {
        return new LoopbackFileServer(HttpServer.create(address(), 0));
    }

    static InetSocketAddress address() throws IOException {
        return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0);
    }

    String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    int port() {
        return server.getAddress().getPort();
    }

    /**
     * Registers a handler.
     *
     * @param path the raw path, including percent-encoding
     */
    void on(String path, HttpHandler handler) {
        handlers.put(path, handler);
    }

    void serveFile(String path, byte[] content, String etag) {
        on(path, exchange -> send(exchange, content, etag, content.length));
    }

    void serveText(String path, String content) {
        on(path, exchange -> send(exchange, content.getBytes(StandardCharsets.UTF_8), "", Integer.MAX_VALUE));
    }

    void serveStatus(String path, int status) {
        on(path, exchange -> exchange.sendResponseHeaders(status, -1));
    }

    /** Sends the file with range support, but drops the connection at the given offset. */
    static void send(HttpExchange exchange, byte[] content, String etag, int cutOffset) throws IOException {
        if (!etag.isEmpty()) {
            exchange.getResponseHeaders().set("ETag", etag);
        }
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", String.valueOf(content.length));
            exchange.sendResponseHeaders(200, -1);
            return;
        }
        String range = exchange.getRequestHeaders().getFirst("Range");
        boolean resuming =
                range != null && etag.equals(exchange.getRequestHeaders().getFirst("If-Range"));
        int from = resuming ? Integer.parseInt(range.replaceAll("\\D", "")) : 0;
        if (resuming) {
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + from + "-" + (content.length - 1) + "/" + content.length);
        }
        exchange.sendResponseHeaders(resuming ? 206 : 200, content.length - from);
        exchange.getResponseBody().write(content, from, Math.min(cutOffset, content.length) - from);
        exchange.getResponseBody().flush();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath();
        String range = exchange.getRequestHeaders().getFirst("Range");
        requests.add(path + (range == null ? "" : " " + range));
        HttpHandler handler = handlers.get(path);
        try (exchange) {
            if (handler == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                handler.handle(exchange);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
