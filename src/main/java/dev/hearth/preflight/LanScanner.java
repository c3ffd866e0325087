// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.NodeClient;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalNetwork.TcpProbeResult;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.RemoteHosts;
import dev.hearth.support.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * Scans the LAN by opening TCP connections to every address.
 *
 * <p>A host that refuses the connection is present too. A host that drops all packets still answers ARP, so it appears
 * in the workstation's neighbour table afterwards.
 */
public final class LanScanner implements NetworkScanner {
    /** SSH, which identifies potential nodes, and the ports that most home devices have open. */
    private static final List<Integer> PORTS = List.of(22, 80, 443);

    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(400);
    private static final Duration NAME_LOOKUP_TIMEOUT = Duration.ofSeconds(2);
    /** Limits the addresses that are probed at once, because home routers track every connection. */
    private static final int MAX_CONCURRENT_PROBES = 64;
    /** Stays well below the 1024 entries that a node's ARP table holds (gc_thresh3 in arp(7)). */
    private static final int MAX_TARGETS_PER_NODE = 512;

    private final LocalNetwork network;
    private final RemoteHosts hosts;
    private final InstantSource clock;

    public LanScanner(LocalNetwork network, RemoteHosts hosts, InstantSource clock) {
        this.network = network;
        this.hosts = hosts;
        this.clock = clock;
    }

    @Override
    public NetworkScanResult scan(List<Ipv4> targets, List<NodeSpec> nodes, IntConsumer progress)
            throws InterruptedException {
        AtomicInteger done = new AtomicInteger();
        List<Optional<DiscoveredDevice>> probes = Parallel.map(targets, MAX_CONCURRENT_PROBES, target -> {
            try {
                return probe(target);
            } finally {
                progress.accept(done.incrementAndGet());
            }
        });
        Map<Ipv4, DiscoveredDevice> found = new TreeMap<>();
        probes.forEach(result -> result.ifPresent(sighting -> found.put(sighting.address(), sighting)));
        Map<Ipv4, String> macs = readNeighbourTable();
        if (targets.stream().anyMatch(target -> macs.containsKey(target) && !found.containsKey(target))) {
            // Wait for stale ARP entries to expire. A host that did not respond to the probe may have left the network
            // since its entry was created.
            Thread.sleep(network.neighborExpiry());
            macs.keySet().retainAll(readNeighbourTable().keySet());
        }
        for (Ipv4 target : targets) {
            Optional.ofNullable(macs.get(target))
                    .ifPresent(mac -> found.merge(
                            target,
                            new DiscoveredDevice(target, clock.instant(), new TreeSet<>(), mac, ""),
                            (probed, neighbour) ->
                                    new DiscoveredDevice(target, probed.seenAt(), probed.ports(), mac, "")));
        }
        NetworkScanResult occupancy =
                NetworkScanResult.of(Parallel.mapAllAtOnce(List.copyOf(found.values()), this::withHostName));
        // Skip nodes that the scan did not find, because connecting to them would time out. Nodes behind a jump host
        // are not skipped, because the scan cannot see them.
        return occupancy
                .merge(workstationLeases(targets))
                .merge(scanFromNodes(
                        nodes.stream()
                                .filter(node ->
                                        occupancy.findDevice(node.address()).isPresent()
                                                || node.access().jump() != null)
                                .toList(),
                        targets));
    }

    private Map<Ipv4, String> readNeighbourTable() {
        Map<Ipv4, String> macs = new HashMap<>();
        network.neighbors().forEach(neighbour -> macs.put(neighbour.address(), neighbour.mac()));
        return macs;
    }

    /** Returns the workstation's DHCP lease on the scanned LAN, or nothing if the system does not report one. */
    private NetworkScanResult workstationLeases(List<Ipv4> targets) {
        SortedMap<String, DhcpLease> leases = new TreeMap<>();
        List<Cidr> lans = network.interfaces().stream()
                .map(LocalNetwork.LocalInterface::subnet)
                .filter(subnet -> targets.stream().anyMatch(subnet::contains))
                .toList();
        network.dhcpLeases().stream()
                .filter(lease -> lans.stream().anyMatch(lan -> lan.contains(lease.address())))
                .forEach(lease -> leases.put(NetworkScanResult.WORKSTATION, lease));
        return leases.isEmpty()
                ? NetworkScanResult.NONE
                : new NetworkScanResult(
                        new TreeMap<>(), leases, new TreeMap<>(Map.of(NetworkScanResult.WORKSTATION, clock.instant())));
    }

    private NetworkScanResult scanFromNodes(List<NodeSpec> nodes, List<Ipv4> targets) throws InterruptedException {
        Set<Ipv4> wanted = Set.copyOf(targets);
        List<NodeSpec> accessible = nodes.stream()
                .filter(node -> canConnectWithoutPrompt(node.access()))
                .toList();
        return Parallel.mapAllAtOnce(accessible, node -> {
                    try {
                        Instant surveyTime = clock.instant();
                        NodeFacts facts = new NodeClient(node.name(), hosts.connect(node.access()))
                                .scanLan(targets.stream()
                                        .limit(MAX_TARGETS_PER_NODE)
                                        .toList());
                        return NodeLanObservations.collect(node, facts, wanted::contains, surveyTime);
                    } catch (ProblemException e) {
                        // Ignore the failure here. The preflight checks report why the node is inaccessible.
                        return NetworkScanResult.NONE;
                    }
                })
                .stream()
                .reduce(NetworkScanResult.NONE, NetworkScanResult::merge);
    }

    /** Returns whether connecting needs no user interaction. An existing connection needs no login. */
    private boolean canConnectWithoutPrompt(SshAccess access) {
        return hosts.isConnected(access)
                || (!access.login().usesAgent() && (access.jump() == null || canConnectWithoutPrompt(access.jump())));
    }

    private Optional<DiscoveredDevice> probe(Ipv4 target) throws InterruptedException {
        SortedSet<Integer> open = new TreeSet<>();
        boolean present = false;
        for (int port : PORTS) {
            TcpProbeResult result = network.scanTcp(target, port, CONNECT_TIMEOUT);
            present |= result.state() != TcpProbeResult.State.NO_RESPONSE;
            if (result.state() == TcpProbeResult.State.OPEN) {
                open.add(port);
            }
        }
        return present ? Optional.of(new DiscoveredDevice(target, clock.instant(), open, "", "")) : Optional.empty();
    }

    private DiscoveredDevice withHostName(DiscoveredDevice sighting) throws InterruptedException {
        return new DiscoveredDevice(
                sighting.address(),
                sighting.seenAt(),
                sighting.ports(),
                sighting.mac(),
                network.reverseLookup(sighting.address(), NAME_LOOKUP_TIMEOUT).orElse(""));
    }
}
