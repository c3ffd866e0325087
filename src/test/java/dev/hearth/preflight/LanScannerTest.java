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
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fixture.ClusterSpecs;
import dev.hearth.simulator.fixture.ForwardingLocalNetwork;
import dev.hearth.simulator.fixture.ForwardingRemoteHosts;
import dev.hearth.simulator.fixture.StepFixture;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LanScannerTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final List<Ipv4> ALL =
            NetworkScanTargets.of(new AddressClaims(Cidr.of("192.168.5.0/24"), List.of()));

    private static final String SURVEY_OUTPUT = """
            survey=1
            net.address=eth0 192.168.5.11/24 dynamic
            net.link=eth0 b8:27:eb:00:00:08 1500
            net.seen=192.168.5.77 b8:27:eb:00:00:77 3
            net.seen=10.9.9.9 b8:27:eb:00:00:99 3
            net.lease=192.168.5.11 192.168.5.1
            end=ok
            """;

    private final AtomicInteger activeProbes = new AtomicInteger();
    private final AtomicInteger maxActiveProbes = new AtomicInteger();
    private final AtomicBoolean waited = new AtomicBoolean();
    private final StepFixture fixture = StepFixture.withEmptyNodes();

    /** Leaves the router and node1 as the only hosts that respond. */
    @BeforeEach
    void setUp() {
        Stream.of("node2", "node3", "node4", "node5")
                .forEach(node -> fixture.node(node).powerOff());
        fixture.hosts.stub("survey", SURVEY_OUTPUT);
    }

    @Test
    void findsHostsThatAcceptRefuseOrOnlyAnswerArp() throws InterruptedException {
        AtomicInteger last = new AtomicInteger();
        NetworkScanResult occupancy = new LanScanner(network(() -> {}), hosts(), () -> NOW)
                .scan(ALL, List.of(), done -> last.accumulateAndGet(done, Math::max));
        assertEquals(
                Set.of(Ipv4.of("192.168.5.1"), Ipv4.of("192.168.5.11"), Ipv4.of("192.168.5.9")),
                occupancy.devices().keySet());
        assertEquals(
                "node1.home.arpa",
                occupancy.findDevice(Ipv4.of("192.168.5.11")).orElseThrow().name());
        assertEquals(
                "aa:aa:aa:aa:aa:09",
                occupancy.findDevice(Ipv4.of("192.168.5.9")).orElseThrow().mac());
        assertEquals(
                List.of(Ipv4.of("192.168.5.11")),
                occupancy.sshDevices().stream().map(one -> one.address()).toList());
        assertEquals(254, last.get());
        assertTrue(maxActiveProbes.get() <= 64, maxActiveProbes.get() + " concurrent probes");
    }

    @Test
    void includesDevicesAndLeasesReportedByNodes() throws InterruptedException {
        NetworkScanResult occupancy = scanWithNodes(new SshAccess.Login.KeyFile("~/.ssh/id", new SecretRef("x")));
        assertEquals(
                Set.of("192.168.5.1", "192.168.5.11", "192.168.5.9", "192.168.5.77"),
                occupancy.devices().keySet().stream().map(Ipv4::toString).collect(Collectors.toSet()));
        assertEquals(
                "b8:27:eb:00:00:08",
                occupancy.findDevice(Ipv4.of("192.168.5.11")).orElseThrow().mac(),
                "the node reports its own MAC address, which the workstation has not seen");
        assertEquals(
                NOW.minusSeconds(3),
                occupancy.findDevice(Ipv4.of("192.168.5.77")).orElseThrow().seenAt());
        assertEquals(
                Map.of(
                        "node1",
                        new DhcpLease(Ipv4.of("192.168.5.11"), Optional.of(Ipv4.of("192.168.5.1"))),
                        NetworkScanResult.WORKSTATION,
                        new DhcpLease(Ipv4.of("192.168.5.2"), Optional.of(Ipv4.of("192.168.5.1")))),
                occupancy.leases(),
                "the workstation's lease counts only on the scanned network");
        assertEquals(Map.of("node1", NOW, NetworkScanResult.WORKSTATION, NOW), occupancy.leaseCheckedAt());
    }

    @Test
    void skipsNodesNeedingSshAgentUnlessConnected() throws Exception {
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION),
                scanWithNodes(new SshAccess.Login.Agent()).leases().keySet());
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION, "node1"),
                scanWhileConnected().leases().keySet());
        fixture.hosts.close();
        SshAccess.Login one = new SshAccess.Login.KeyFile("~/.ssh/id.pub", SecretRef.keyPassphrase("node1"));
        assertEquals(
                Set.of(NetworkScanResult.WORKSTATION),
                scanWithNodes(one).leases().keySet());
    }

    /** Scans with two nodes: 192.168.5.11 is online and 192.168.5.12 is offline. */
    private NetworkScanResult scanWithNodes(SshAccess.Login login) throws InterruptedException {
        List<NodeSpec> nodes = Stream.of("192.168.5.11", "192.168.5.12")
                .map(host -> new NodeSpec(
                        host.endsWith(".11") ? "node1" : "node2",
                        NodeRole.SERVER,
                        new SshAccess(
                                host,
                                22,
                                SimulatedHomelab.USER,
                                login,
                                ClusterSpecs.servers(1).firstServer().access().sudoPassword(),
                                null),
                        Ipv4.of(host),
                        null))
                .toList();
        return new LanScanner(network(() -> {}), hosts(), () -> NOW).scan(ALL, nodes, done -> {});
    }

    private NetworkScanResult scanWhileConnected() throws Exception {
        fixture.hosts.connect(ClusterSpecs.servers(1).firstServer().access());
        return scanWithNodes(new SshAccess.Login.Agent());
    }

    private RemoteHosts hosts() {
        return new ForwardingRemoteHosts(fixture.hosts) {
            @Override
            public RemoteHost connect(SshAccess access) throws ProblemException, InterruptedException {
                assertEquals("192.168.5.11", access.host(), "the scan does not wait for an offline node");
                return super.connect(access);
            }
        };
    }

    @Test
    void stopsImmediatelyWhenInterrupted() throws InterruptedException {
        CountDownLatch probeStarted = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        AtomicReference<String> result = new AtomicReference<>("");
        Thread scan = Thread.ofVirtual().start(() -> {
            try {
                var _ = new LanScanner(
                                network(() -> {
                                    probeStarted.countDown();
                                    never.await();
                                }),
                                hosts(),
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

    private interface ProbeHook {
        void run() throws InterruptedException;
    }

    /**
     * Returns the simulated LAN, seen from a workstation that also has a VPN, a DHCP lease and a stale neighbour table.
     */
    private LocalNetwork network(ProbeHook onProbe) {
        return new ForwardingLocalNetwork(fixture.homelab().network()) {
            @Override
            public TcpProbeResult probeTcp(Ipv4 address, int port, Duration timeout) throws InterruptedException {
                maxActiveProbes.accumulateAndGet(activeProbes.incrementAndGet(), Math::max);
                try {
                    onProbe.run();
                    return super.probeTcp(address, port, timeout);
                } finally {
                    activeProbes.decrementAndGet();
                }
            }

            @Override
            public List<Neighbor> neighbors() {
                return Stream.concat(
                                Stream.of(
                                        new Neighbor(Ipv4.of("192.168.5.9"), "aa:aa:aa:aa:aa:09"),
                                        new Neighbor(Ipv4.of("10.9.9.9"), "aa:aa:aa:aa:aa:99")),
                                waited.get()
                                        ? Stream.of()
                                        : Stream.of(new Neighbor(Ipv4.of("192.168.5.12"), "aa:aa:aa:aa:aa:12")))
                        .toList();
            }

            // The system revalidates its neighbour table and drops 192.168.5.12.
            @Override
            public Duration neighborExpiry() {
                waited.set(true);
                return Duration.ZERO;
            }

            @Override
            public List<LocalInterface> interfaces() {
                return List.of(
                        super.interfaces().getFirst(),
                        new LocalInterface("vpn", Ipv4.of("10.9.0.2"), Cidr.of("10.9.0.0/16"), null));
            }

            @Override
            public List<DhcpLease> dhcpLeases() {
                return List.of(
                        new DhcpLease(Ipv4.of("192.168.5.2"), Optional.of(Ipv4.of("192.168.5.1"))),
                        new DhcpLease(Ipv4.of("10.9.0.2"), Optional.empty()));
            }
        };
    }
}
