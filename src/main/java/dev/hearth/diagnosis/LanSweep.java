// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.net.Cidr;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Sighting;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.NodeShell;
import dev.hearth.port.Network;
import dev.hearth.port.Network.Reach;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.Sweep;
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
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * Knocks at every address with TCP. Who refuses is there, too; and who lets no packet of ours through still answers
 * ARP, so that the desktop's table of neighbours knows it afterwards.
 */
public final class LanSweep implements Sweep {
    /** SSH, by which a node is found, and what most machines of a home have open. */
    private static final List<Integer> PORTS = List.of(22, 80, 443);

    private static final Duration KNOCK = Duration.ofMillis(400);
    private static final Duration NAME = Duration.ofSeconds(2);
    /** So many addresses at once: home routers count connections. */
    private static final int AT_ONCE = 64;
    /** A node's table of neighbours holds 1024 (gc_thresh3 in arp(7)). */
    private static final int MOST = 512;

    private final Network network;
    private final RemoteHosts hosts;
    private final InstantSource clock;

    public LanSweep(Network network, RemoteHosts hosts, InstantSource clock) {
        this.network = network;
        this.hosts = hosts;
        this.clock = clock;
    }

    @Override
    public Occupancy look(List<Ipv4> targets, List<NodeSpec> nodes, IntConsumer asked) throws InterruptedException {
        Semaphore room = new Semaphore(AT_ONCE);
        AtomicInteger done = new AtomicInteger();
        List<Callable<Optional<Sighting>>> knocks = targets.stream()
                .<Callable<Optional<Sighting>>>map(target -> () -> {
                    room.acquire();
                    try {
                        return knock(target);
                    } finally {
                        room.release();
                        asked.accept(done.incrementAndGet());
                    }
                })
                .toList();
        Map<Ipv4, Sighting> found = new TreeMap<>();
        SideBySide.all(knocks).forEach(answer -> answer.ifPresent(sighting -> found.put(sighting.address(), sighting)));
        Map<Ipv4, String> macs = macs();
        if (targets.stream().anyMatch(target -> macs.containsKey(target) && !found.containsKey(target))) {
            // Who did not answer the knock may have left since the table heard of them.
            Thread.sleep(network.forgets());
            macs.keySet().retainAll(macs().keySet());
        }
        for (Ipv4 target : targets) {
            Optional.ofNullable(macs.get(target))
                    .ifPresent(mac -> found.merge(
                            target,
                            new Sighting(target, clock.instant(), new TreeSet<>(), mac, ""),
                            (knocked, neighbour) -> new Sighting(target, knocked.at(), knocked.ports(), mac, "")));
        }
        Occupancy seen = Occupancy.of(SideBySide.all(found.values().stream()
                .<Callable<Sighting>>map(sighting -> () -> named(sighting))
                .toList()));
        // One that is off would be waited for; one behind a jump host is seen by nobody here.
        return seen.with(here(targets))
                .with(through(
                        nodes.stream()
                                .filter(node -> seen.at(node.address()).isPresent()
                                        || node.access().jump() != null)
                                .toList(),
                        targets));
    }

    private Map<Ipv4, String> macs() {
        Map<Ipv4, String> macs = new HashMap<>();
        network.neighbours().forEach(neighbour -> macs.put(neighbour.address(), neighbour.mac()));
        return macs;
    }

    /** Whether this computer has an address of that LAN by DHCP; nothing where its system does not tell. */
    private Occupancy here(List<Ipv4> targets) {
        SortedMap<String, Lease> own = new TreeMap<>();
        List<Cidr> lans = network.interfaces().stream()
                .map(Network.Interface::subnet)
                .filter(subnet -> targets.stream().anyMatch(subnet::contains))
                .toList();
        network.leases().stream()
                .filter(lease -> lans.stream().anyMatch(lan -> lan.contains(lease.address())))
                .forEach(lease -> own.put(Occupancy.DESKTOP, lease));
        return own.isEmpty()
                ? Occupancy.NONE
                : new Occupancy(new TreeMap<>(), own, new TreeMap<>(Map.of(Occupancy.DESKTOP, clock.instant())));
    }

    private Occupancy through(List<NodeSpec> nodes, List<Ipv4> targets) throws InterruptedException {
        Set<Ipv4> wanted = Set.copyOf(targets);
        return SideBySide.all(nodes.stream()
                        .filter(node -> quiet(node.access()))
                        .<Callable<Occupancy>>map(node -> () -> {
                            try {
                                Instant asked = clock.instant();
                                NodeFacts facts = new NodeShell(node.name(), hosts.connect(node.access()))
                                        .lan(targets.stream().limit(MOST).toList());
                                return NodeSights.of(node, facts, wanted::contains, asked);
                            } catch (ProblemException e) {
                                // The checks of the nodes say what is wrong with it.
                                return Occupancy.NONE;
                            }
                        })
                        .toList())
                .stream()
                .reduce(Occupancy.NONE, Occupancy::with);
    }

    /** Whether the user is asked for nothing: a connection that there is needs no login. */
    private boolean quiet(SshAccess access) {
        return hosts.connected(access)
                || (!access.login().byAgent() && (access.jump() == null || quiet(access.jump())));
    }

    private Optional<Sighting> knock(Ipv4 target) throws InterruptedException {
        SortedSet<Integer> open = new TreeSet<>();
        boolean there = false;
        for (int port : PORTS) {
            Reach reach = network.tcp(target, port, KNOCK);
            there |= reach.state() != Reach.State.SILENT;
            if (reach.state() == Reach.State.OPEN) {
                open.add(port);
            }
        }
        return there ? Optional.of(new Sighting(target, clock.instant(), open, "", "")) : Optional.empty();
    }

    private Sighting named(Sighting sighting) throws InterruptedException {
        return new Sighting(
                sighting.address(),
                sighting.at(),
                sighting.ports(),
                sighting.mac(),
                network.name(sighting.address(), NAME).orElse(""));
    }
}
