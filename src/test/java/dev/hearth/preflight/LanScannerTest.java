// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.network.NetworkScanTargets;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.CommandResult;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanScannerTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final List<Ipv4> ALL =
            NetworkScanTargets.of(new AddressClaims(Cidr.of("192.168.1.0/24"), List.of()));

    private static final String SURVEY_OUTPUT = """
            survey=1
            net.address=eth0 192.168.1.8/24 dynamic
            net.link=eth0 b8:27:eb:00:00:08 1500
            net.seen=192.168.1.77 b8:27:eb:00:00:77 3
            net.seen=10.9.9.9 b8:27:eb:00:00:99 3
            net.lease=192.168.1.8 192.168.1.1
            end=ok
            """;

    private final AtomicInteger activeProbes = new AtomicInteger();
    private final AtomicInteger maxActiveProbes = new AtomicInteger();
    private final AtomicBoolean waited = new AtomicBoolean();

    @Test
    void findsHostsThatAcceptRefuseOrOnlyAnswerArp() throws InterruptedException {
        AtomicInteger last = new AtomicInteger();
        NetworkScanResult occupancy = new LanScanner(
                        network((address, port) -> address.toString().equals("192.168.1.7")
                                ? LocalNetwork.TcpProbeResult.State.REFUSED
                                : address.toString().equals("192.168.1.8") && port == 22
                                        ? LocalNetwork.TcpProbeResult.State.OPEN
                                        : LocalNetwork.TcpProbeResult.State.SILENT),
                        hosts(Set.of()),
                        () -> NOW)
                .scan(ALL, List.of(), done -> last.accumulateAndGet(done, Math::max));
        assertEquals(
                Set.of(Ipv4.of("192.168.1.7"), Ipv4.of("192.168.1.8"), Ipv4.of("192.168.1.9")),
                occupancy.devices().keySet());
        assertEquals(
                "host-8",
                occupancy.findDevice(Ipv4.of("192.168.1.8")).orElseThrow().name());
        assertEquals(
                "aa:aa:aa:aa:aa:09",
                occupancy.findDevice(Ipv4.of("192.168.1.9")).orElseThrow().mac());
        assertEquals(
                List.of(Ipv4.of("192.168.1.8")),
                occupancy.sshDevices().stream().map(one -> one.address()).toList());
        assertEquals(254, last.get());
        assertTrue(maxActiveProbes.get() <= 64, "knocked at " + maxActiveProbes.get() + " at once");
    }

    @Test
    void includesObservationsFromNodes() throws InterruptedException {
        NetworkScanResult occupancy =
                scanWithNodes(new SshAccess.Login.KeyFile("~/.ssh/id", new SecretRef("x")), Set.of());
        assertEquals(
                Set.of("192.168.1.8", "192.168.1.9", "192.168.1.77"),
                occupancy.devices().keySet().stream().map(Ipv4::toString).collect(Collectors.toSet()));
        assertEquals(
                "b8:27:eb:00:00:08",
                occupancy.findDevice(Ipv4.of("192.168.1.8")).orElseThrow().mac(),
                "its own, which the desktop's table does not have");
        assertEquals(
                NOW.minusSeconds(3),
                occupancy.findDevice(Ipv4.of("192.168.1.77")).orElseThrow().seenAt());
        assertEquals(
                Map.of(
                        "node1",
                        new DhcpLease(Ipv4.of("192.168.1.8"), Optional.of(Ipv4.of("192.168.1.1"))),
                        NetworkScanResult.WORKSTATION,
                        new DhcpLease(Ipv4.of("192.168.1.50"), Optional.of(Ipv4.of("192.168.1.1")))),
                occupancy.leases(),
                "and so is this computer, but for its other networks");
        assertEquals(Map.of("node1", NOW, NetworkScanResult.WORKSTATION, NOW), occupancy.leaseCheckedAt());
    }

    @Test
    void skipsNodesNeedingSshAgentUnlessConnected() throws InterruptedException {
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION),
                scanWithNodes(new SshAccess.Login.Agent(), Set.of()).leases().keySet());
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION, "node1"),
                scanWithNodes(new SshAccess.Login.Agent(), Set.of("192.168.1.8"))
                        .leases()
                        .keySet());
        SshAccess.Login one = new SshAccess.Login.KeyFile("~/.ssh/id.pub", SecretRef.keyPassphrase("node1"));
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION),
                scanWithNodes(one, Set.of()).leases().keySet());
    }

    /** Scans with two nodes: 192.168.1.8 is online and 192.168.1.10 is offline. */
    private NetworkScanResult scanWithNodes(SshAccess.Login login, Set<String> connected) throws InterruptedException {
        List<NodeSpec> nodes = Stream.of("192.168.1.8", "192.168.1.10")
                .map(host -> new NodeSpec(
                        host.endsWith(".8") ? "node1" : "node2",
                        NodeRole.SERVER,
                        new SshAccess(host, 22, "ann", login, null, null),
                        Ipv4.of(host),
                        null))
                .toList();
        return new LanScanner(
                        network((address, port) -> address.toString().equals("192.168.1.8")
                                ? LocalNetwork.TcpProbeResult.State.OPEN
                                : LocalNetwork.TcpProbeResult.State.SILENT),
                        hosts(connected),
                        () -> NOW)
                .scan(ALL, nodes, done -> {});
    }

    private static RemoteHosts hosts(Set<String> connected) {
        return proxy(RemoteHosts.class, (proxy, method, arguments) -> {
            String host = ((SshAccess) arguments[0]).host();
            assertEquals("192.168.1.8", host, "who is off is not waited for");
            return method.getName().equals("isConnected")
                    ? connected.contains(host)
                    : proxy(RemoteHost.class, (machine, run, command) -> new CommandResult(0, SURVEY_OUTPUT, ""));
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void stopsImmediatelyWhenInterrupted() throws InterruptedException {
        CountDownLatch probeStarted = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        AtomicReference<String> result = new AtomicReference<>("");
        Thread scan = Thread.ofVirtual().start(() -> {
            try {
                var _ = new LanScanner(
                                network((address, port) -> {
                                    probeStarted.countDown();
                                    never.await();
                                    return LocalNetwork.TcpProbeResult.State.OPEN;
                                }),
                                hosts(Set.of()),
                                () -> NOW)
                        .scan(ALL, List.of(), done -> {});
            } catch (InterruptedException e) {
                result.set("stopped");
            }
        });
        probeStarted.await();
        scan.interrupt();
        scan.join();
        assertEquals("stopped", result.get());
    }

    private interface PortStates {
        LocalNetwork.TcpProbeResult.State of(Ipv4 address, int port) throws InterruptedException;
    }

    private LocalNetwork network(PortStates portStates) {
        return proxy(LocalNetwork.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "probeTcp" -> {
                maxActiveProbes.accumulateAndGet(activeProbes.incrementAndGet(), Math::max);
                try {
                    yield new LocalNetwork.TcpProbeResult(
                            portStates.of((Ipv4) arguments[0], (Integer) arguments[1]), Duration.ofMillis(1));
                } finally {
                    activeProbes.decrementAndGet();
                }
            }
            case "neighbors" ->
                Stream.concat(
                                Stream.of(
                                        new LocalNetwork.Neighbor(Ipv4.of("192.168.1.9"), "aa:aa:aa:aa:aa:09"),
                                        new LocalNetwork.Neighbor(Ipv4.of("10.9.9.9"), "aa:aa:aa:aa:aa:99")),
                                waited.get()
                                        ? Stream.of()
                                        : Stream.of(new LocalNetwork.Neighbor(
                                                Ipv4.of("192.168.1.10"), "aa:aa:aa:aa:aa:10")))
                        .toList();
            // The system revalidates its neighbour table and drops 192.168.1.10.
            case "neighborExpiry" -> {
                waited.set(true);
                yield Duration.ZERO;
            }
            case "interfaces" ->
                List.of(
                        new LocalNetwork.LocalInterface(
                                "eth0", Ipv4.of("192.168.1.50"), Cidr.of("192.168.1.0/24"), null),
                        new LocalNetwork.LocalInterface("vpn", Ipv4.of("10.9.0.2"), Cidr.of("10.9.0.0/16"), null));
            case "dhcpLeases" ->
                List.of(
                        new DhcpLease(Ipv4.of("192.168.1.50"), Optional.of(Ipv4.of("192.168.1.1"))),
                        new DhcpLease(Ipv4.of("10.9.0.2"), Optional.empty()));
            case "reverseLookup" -> arguments[0].toString().endsWith(".8") ? Optional.of("host-8") : Optional.empty();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }
}
