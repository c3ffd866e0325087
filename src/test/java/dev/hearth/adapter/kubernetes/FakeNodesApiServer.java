// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Serves node lists and watches as kube-apiserver does for a client that does not use WebSocket. */
final class FakeNodesApiServer implements AutoCloseable {
    private static final Pattern RESOURCE_VERSION = Pattern.compile("resourceVersion=(\\d+)");
    final AtomicInteger listCount = new AtomicInteger();
    final AtomicInteger watchCount = new AtomicInteger();
    private final Map<String, String> nodes = new TreeMap<>();
    private final TreeMap<Integer, String> history = new TreeMap<>();
    private final List<LinkedBlockingQueue<String>> openWatches = new ArrayList<>();
    private FakeApiServer server;
    private int version = 100;
    private boolean poweredOff;
    private boolean eventsSuppressed;

    FakeNodesApiServer() throws IOException, GeneralSecurityException {
        server = serve(0);
    }

    private FakeApiServer serve(int port) throws IOException, GeneralSecurityException {
        FakeApiServer api = FakeApiServer.start("server", port);
        api.handle("/api/v1/nodes", this::handle);
        api.handle("/livez", this::handle);
        return api;
    }

    int port() {
        return server.port();
    }

    synchronized void set(String node, String ready) {
        version++;
        boolean existed = nodes.put(node, ready) != null;
        String line = "{\"type\":\"" + (existed ? "MODIFIED" : "ADDED") + "\",\"object\":" + json(node, ready) + "}";
        emit(line);
    }

    synchronized void remove(String node) {
        version++;
        emit("{\"type\":\"DELETED\",\"object\":" + json(node, nodes.remove(node)) + "}");
    }

    private void emit(String line) {
        if (!eventsSuppressed) {
            history.put(version, line);
            openWatches.forEach(watch -> watch.add(line));
        }
    }

    /** Makes a change without emitting a watch event. */
    synchronized void withoutEvents(Runnable change) {
        eventsSuppressed = true;
        change.run();
        eventsSuppressed = false;
    }

    /** Ends every watch with 410 Gone, as a server does when the resourceVersion has expired. */
    synchronized void expireWatches() {
        openWatches.forEach(watch -> watch.add(
                "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\","
                        + "\"message\":\"too old resource version\",\"reason\":\"Expired\",\"code\":410}}"));
    }

    /** Drops the connection of every watch. */
    synchronized void dropWatches() {
        openWatches.forEach(watch -> watch.add(""));
    }

    /** Simulates a power failure: connections stay open but no more data is sent. */
    synchronized void cutPower() {
        poweredOff = true;
    }

    synchronized void restorePower() {
        poweredOff = false;
        notifyAll();
    }

    void stop() {
        dropWatches();
        server.close();
    }

    void restart() throws IOException, GeneralSecurityException {
        server = serve(server.port());
    }

    private void handle(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        try (exchange) {
            waitForPower();
            if (exchange.getRequestURI().getPath().equals("/livez")) {
                send(exchange, "ok");
            } else if (query == null || !query.contains("watch=true")) {
                listCount.incrementAndGet();
                send(exchange, list());
            } else if (exchange.getRequestHeaders().containsKey("Upgrade")) {
                // WebSocket is not supported, so the client falls back to plain HTTP.
                send(exchange, "{}");
            } else {
                streamWatch(exchange);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void waitForPower() throws InterruptedException {
        while (poweredOff) {
            wait();
        }
    }

    private void streamWatch(HttpExchange exchange) throws IOException, InterruptedException {
        LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Matcher since = RESOURCE_VERSION.matcher(exchange.getRequestURI().getQuery());
        synchronized (this) {
            lines.addAll(history.tailMap(since.find() ? Integer.parseInt(since.group(1)) : version, false)
                    .values());
            openWatches.add(lines);
        }
        watchCount.incrementAndGet();
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        out.flush();
        for (String line = lines.take(); !line.isEmpty(); line = lines.take()) {
            waitForPower();
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
        }
        synchronized (this) {
            openWatches.remove(lines);
        }
    }

    private static void send(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private synchronized String list() {
        return "{\"kind\":\"NodeList\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"" + version
                + "\"},\"items\":["
                + nodes.entrySet().stream()
                        .map(node -> json(node.getKey(), node.getValue()))
                        .collect(Collectors.joining(","))
                + "]}";
    }

    private String json(String node, String ready) {
        return "{\"kind\":\"Node\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"" + node + "\",\"uid\":\"" + node
                + "\",\"resourceVersion\":\"" + version
                + "\"},\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"" + ready + "\"}]}}";
    }

    @Override
    public void close() {
        restorePower();
        stop();
    }
}
