// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.contract.NetworkContract;
import dev.hearth.domain.network.Ipv4;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

class WorkstationNetworkContractIT extends NetworkContract {
    private static final Ipv4 LOOPBACK = Ipv4.of("127.0.0.1");
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @AfterEach
    void close() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    @Override
    protected TestEndpoint openEndpoint() throws Exception {
        return endpointAt(closeAfterTest(LoopbackWebServer.plain()).port());
    }

    @Override
    protected TestEndpoint refusingEndpoint() throws Exception {
        return endpointAt(LoopbackWebServer.unusedPort());
    }

    /** Returns a listener with a full backlog, so that the kernel does not respond to further connections. */
    @Override
    protected TestEndpoint unresponsiveEndpoint() throws Exception {
        ServerSocket server = closeAfterTest(
                new ServerSocket(0, 1, LoopbackWebServer.address().getAddress()));
        for (int i = 0; i < 64; i++) {
            try {
                closeAfterTest(new Socket()).connect(server.getLocalSocketAddress(), 100);
            } catch (SocketTimeoutException e) {
                return endpointAt(server.getLocalPort());
            }
        }
        throw new IOException("cannot fill the listen backlog: every connection was accepted");
    }

    @Override
    protected TestEndpoint k3sEndpoint() throws Exception {
        return endpointAt(closeAfterTest(LoopbackWebServer.tls("k3s"))
                .stub("/ping", 200, "text/plain", "pong")
                .stub("/cacerts", 200, "text/plain", "-----BEGIN CERTIFICATE-----\n")
                .port());
    }

    @Override
    protected TestEndpoint otherServiceEndpoint() throws Exception {
        return endpointAt(closeAfterTest(LoopbackWebServer.tls("k3s"))
                .stub("/", 200, "text/html", "<!doctype html><title>NAS</title>")
                .port());
    }

    @Override
    protected TestEndpoint webEndpoint() throws Exception {
        int tls = closeAfterTest(LoopbackWebServer.tls("web"))
                .stub("/", 404, "text/plain", "404 page not found")
                .port();
        int plain = closeAfterTest(LoopbackWebServer.plain())
                .handle("/", exchange -> {
                    exchange.getResponseHeaders()
                            .add(
                                    "Location",
                                    "https://" + exchange.getRequestHeaders().getFirst("Host")
                                            + exchange.getRequestURI());
                    exchange.sendResponseHeaders(308, -1);
                    exchange.close();
                })
                .port();
        return new TestEndpoint(
                new WorkstationNetwork(1, port -> port == 443 ? tls : plain, List::of), LOOPBACK, plain);
    }

    private static TestEndpoint endpointAt(int port) {
        return new TestEndpoint(new WorkstationNetwork(port, web -> port, List::of), LOOPBACK, port);
    }

    private <T extends AutoCloseable> T closeAfterTest(T resource) {
        resources.push(resource);
        return resource;
    }
}
