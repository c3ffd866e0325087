// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalNetwork.LocalInterface;
import dev.hearth.port.LocalNetwork.TcpProbeResult;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkstationNetworkIT {
    private static final Ipv4 LOOPBACK = Ipv4.of("127.0.0.1");
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);
    private final LocalNetwork network = new WorkstationNetwork();

    @Test
    void reportsOpenPort() throws Exception {
        try (ServerSocket server = listen(50)) {
            TcpProbeResult result = network.probeTcp(LOOPBACK, server.getLocalPort(), LONG_TIMEOUT);
            assertEquals(TcpProbeResult.State.OPEN, result.state());
            assertNotNull(result.rtt());
        }
    }

    @Test
    void reportsClosedPortAsRefused() throws Exception {
        int port;
        try (ServerSocket server = listen(50)) {
            port = server.getLocalPort();
        }
        TcpProbeResult result = network.probeTcp(LOOPBACK, port, LONG_TIMEOUT);
        assertEquals(TcpProbeResult.State.REFUSED, result.state());
        assertNotNull(result.rtt());
    }

    @Test
    void outlastsSynRetransmissionsOnlyOnWindows() {
        Duration timeout = Duration.ofSeconds(1);
        assertEquals(Duration.ofMillis(3500), WorkstationNetwork.allowForLateRefusal(timeout, OperatingSystem.WINDOWS));
        assertEquals(timeout, WorkstationNetwork.allowForLateRefusal(timeout, OperatingSystem.MACOS));
    }

    @Test
    void timesOutWhenHostNeverResponds() throws Exception {
        List<Socket> pendingSockets = new ArrayList<>();
        try (ServerSocket server = listen(1)) {
            fillBacklog(server, pendingSockets);
            assertEquals(
                    new TcpProbeResult(TcpProbeResult.State.NO_RESPONSE, null),
                    network.probeTcp(LOOPBACK, server.getLocalPort(), Duration.ofMillis(200)));
        } finally {
            for (Socket socket : pendingSockets) {
                socket.close();
            }
        }
    }

    @Test
    void stopsWaitingWhenInterrupted() throws Exception {
        List<Socket> pendingSockets = new ArrayList<>();
        try (ServerSocket server = listen(1)) {
            fillBacklog(server, pendingSockets);
            Thread.currentThread().interrupt();
            assertThrows(
                    InterruptedException.class, () -> network.probeTcp(LOOPBACK, server.getLocalPort(), LONG_TIMEOUT));
        } finally {
            for (Socket socket : pendingSockets) {
                socket.close();
            }
        }
    }

    @Test
    void resolvesNamesAndLiteralAddresses() throws Exception {
        assertEquals(Optional.of(LOOPBACK), network.resolve("localhost"));
        assertEquals(Optional.of(Ipv4.of("192.168.5.200")), network.resolve("192.168.5.200"));
        assertEquals(Optional.empty(), network.resolve("a".repeat(64) + ".invalid"));
        assertEquals(Optional.empty(), network.resolve("not a name"));
    }

    @Test
    void listsOnlyActiveInterfacesWithTheirAddresses() throws Exception {
        for (LocalInterface nic : network.interfaces()) {
            NetworkInterface real = NetworkInterface.getByName(nic.name());
            assertTrue(real.isUp());
            assertFalse(real.isLoopback());
            assertTrue(nic.subnet().contains(nic.address()));
            assertTrue(real.inetAddresses()
                    .map(InetAddress::getHostAddress)
                    .anyMatch(nic.address().toString()::equals));
        }
    }

    @Test
    void listsDefaultRouteInterfaceFirstWithGateway() {
        List<LocalInterface> withoutRoutes = new WorkstationNetwork(6443, port -> port, List::of).interfaces();
        for (LocalInterface chosen : withoutRoutes) {
            assertNull(chosen.gateway());
            Ipv4 gateway = chosen.subnet().first();
            LocalNetwork routed = new WorkstationNetwork(
                    6443,
                    port -> port,
                    () -> List.of(new RouteTableParser.Route(chosen.address().toString(), gateway, 1)));
            assertEquals(
                    new LocalInterface(chosen.name(), chosen.address(), chosen.subnet(), gateway),
                    routed.interfaces().getFirst());
        }
    }

    private static ServerSocket listen(int backlog) throws IOException {
        return new ServerSocket(0, backlog, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    /** Connects until the kernel stops responding to further connections. */
    private static void fillBacklog(ServerSocket server, List<Socket> pendingSockets) throws IOException {
        for (int i = 0; i < 64; i++) {
            Socket socket = new Socket();
            pendingSockets.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), 100);
            } catch (java.net.SocketTimeoutException e) {
                return;
            }
        }
        throw new IOException("cannot fill the listen backlog: every connection was accepted");
    }
}
