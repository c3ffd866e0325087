// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.net.Cidr;
import dev.hearth.domain.net.Claims;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.SweepTargets;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.CommandResult;
import dev.hearth.port.Network;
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

class LanSweepTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final List<Ipv4> ALL = SweepTargets.of(new Claims(Cidr.of("192.168.1.0/24"), List.of()));

    private static final String SAID = """
            survey=1
            net.address=eth0 192.168.1.8/24 dynamic
            net.link=eth0 b8:27:eb:00:00:08 1500
            net.seen=192.168.1.77 b8:27:eb:00:00:77 3
            net.seen=10.9.9.9 b8:27:eb:00:00:99 3
            net.lease=192.168.1.8 192.168.1.1
            end=ok
            """;

    private final AtomicInteger now = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private final AtomicBoolean waited = new AtomicBoolean();

    @Test
    void whoAnswersOrRefusesIsThereAndSoIsWhomOnlyTheTableKnows() throws InterruptedException {
        AtomicInteger last = new AtomicInteger();
        Occupancy seen = new LanSweep(
                        network((address, port) -> address.toString().equals("192.168.1.7")
                                ? Network.Reach.State.REFUSED
                                : address.toString().equals("192.168.1.8") && port == 22
                                        ? Network.Reach.State.OPEN
                                        : Network.Reach.State.SILENT),
                        hosts(Set.of()),
                        () -> NOW)
                .look(ALL, List.of(), done -> last.accumulateAndGet(done, Math::max));
        assertEquals(
                Set.of(Ipv4.of("192.168.1.7"), Ipv4.of("192.168.1.8"), Ipv4.of("192.168.1.9")),
                seen.sightings().keySet());
        assertEquals("host-8", seen.at(Ipv4.of("192.168.1.8")).orElseThrow().name());
        assertEquals(
                "aa:aa:aa:aa:aa:09",
                seen.at(Ipv4.of("192.168.1.9")).orElseThrow().mac());
        assertEquals(
                List.of(Ipv4.of("192.168.1.8")),
                seen.ssh().stream().map(one -> one.address()).toList());
        assertEquals(254, last.get());
        assertTrue(most.get() <= 64, "knocked at " + most.get() + " at once");
    }

    @Test
    void nodesAreAskedToo() throws InterruptedException {
        Occupancy seen = through(new SshAccess.Login.KeyFile("~/.ssh/id", new SecretRef("x")), Set.of());
        assertEquals(
                Set.of("192.168.1.8", "192.168.1.9", "192.168.1.77"),
                seen.sightings().keySet().stream().map(Ipv4::toString).collect(Collectors.toSet()));
        assertEquals(
                "b8:27:eb:00:00:08",
                seen.at(Ipv4.of("192.168.1.8")).orElseThrow().mac(),
                "its own, which the desktop's table does not have");
        assertEquals(
                NOW.minusSeconds(3),
                seen.at(Ipv4.of("192.168.1.77")).orElseThrow().at());
        assertEquals(
                Map.of(
                        "node1",
                        new Lease(Ipv4.of("192.168.1.8"), Optional.of(Ipv4.of("192.168.1.1"))),
                        Occupancy.DESKTOP,
                        new Lease(Ipv4.of("192.168.1.50"), Optional.of(Ipv4.of("192.168.1.1")))),
                seen.leases(),
                "and so is this computer, but for its other networks");
        assertEquals(Map.of("node1", NOW, Occupancy.DESKTOP, NOW), seen.told());
    }

    @Test
    void anAgentIsNotTroubledForALookUnlessItLetHearthInAlready() throws InterruptedException {
        assertEquals(
                Set.of(Occupancy.DESKTOP),
                through(new SshAccess.Login.Agent(), Set.of()).leases().keySet());
        assertEquals(
                Set.of(Occupancy.DESKTOP, "node1"),
                through(new SshAccess.Login.Agent(), Set.of("192.168.1.8"))
                        .leases()
                        .keySet());
        SshAccess.Login one = new SshAccess.Login.KeyFile("~/.ssh/id.pub", SecretRef.keyPassphrase("node1"));
        assertEquals(Set.of(Occupancy.DESKTOP), through(one, Set.of()).leases().keySet());
    }

    /** 192.168.1.8 is a node, and 192.168.1.10 one that is off. */
    private Occupancy through(SshAccess.Login login, Set<String> connected) throws InterruptedException {
        List<NodeSpec> nodes = Stream.of("192.168.1.8", "192.168.1.10")
                .map(host -> new NodeSpec(
                        host.endsWith(".8") ? "node1" : "node2",
                        Role.SERVER,
                        new SshAccess(host, 22, "ann", login, null, null),
                        Ipv4.of(host),
                        null))
                .toList();
        return new LanSweep(
                        network((address, port) -> address.toString().equals("192.168.1.8")
                                ? Network.Reach.State.OPEN
                                : Network.Reach.State.SILENT),
                        hosts(connected),
                        () -> NOW)
                .look(ALL, nodes, done -> {});
    }

    private static RemoteHosts hosts(Set<String> connected) {
        return proxy(RemoteHosts.class, (proxy, method, arguments) -> {
            String host = ((SshAccess) arguments[0]).host();
            assertEquals("192.168.1.8", host, "who is off is not waited for");
            return method.getName().equals("connected")
                    ? connected.contains(host)
                    : proxy(RemoteHost.class, (machine, run, command) -> new CommandResult(0, SAID, ""));
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    @Test
    void itEndsAtOnceWhenItIsStopped() throws InterruptedException {
        CountDownLatch knocked = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        AtomicReference<String> ended = new AtomicReference<>("");
        Thread sweep = Thread.ofVirtual().start(() -> {
            try {
                var _ = new LanSweep(
                                network((address, port) -> {
                                    knocked.countDown();
                                    never.await();
                                    return Network.Reach.State.OPEN;
                                }),
                                hosts(Set.of()),
                                () -> NOW)
                        .look(ALL, List.of(), done -> {});
            } catch (InterruptedException e) {
                ended.set("stopped");
            }
        });
        knocked.await();
        sweep.interrupt();
        sweep.join();
        assertEquals("stopped", ended.get());
    }

    private interface Answers {
        Network.Reach.State of(Ipv4 address, int port) throws InterruptedException;
    }

    private Network network(Answers answers) {
        return proxy(Network.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "tcp" -> {
                most.accumulateAndGet(now.incrementAndGet(), Math::max);
                try {
                    yield new Network.Reach(
                            answers.of((Ipv4) arguments[0], (Integer) arguments[1]), Duration.ofMillis(1));
                } finally {
                    now.decrementAndGet();
                }
            }
            case "neighbours" ->
                Stream.concat(
                                Stream.of(
                                        new Network.Neighbour(Ipv4.of("192.168.1.9"), "aa:aa:aa:aa:aa:09"),
                                        new Network.Neighbour(Ipv4.of("10.9.9.9"), "aa:aa:aa:aa:aa:99")),
                                waited.get()
                                        ? Stream.of()
                                        : Stream.of(
                                                new Network.Neighbour(Ipv4.of("192.168.1.10"), "aa:aa:aa:aa:aa:10")))
                        .toList();
            // The system asks by itself who is still there, and forgets 192.168.1.10.
            case "forgets" -> {
                waited.set(true);
                yield Duration.ZERO;
            }
            case "interfaces" ->
                List.of(
                        new Network.Interface("eth0", Ipv4.of("192.168.1.50"), Cidr.of("192.168.1.0/24"), null),
                        new Network.Interface("vpn", Ipv4.of("10.9.0.2"), Cidr.of("10.9.0.0/16"), null));
            case "leases" ->
                List.of(
                        new Lease(Ipv4.of("192.168.1.50"), Optional.of(Ipv4.of("192.168.1.1"))),
                        new Lease(Ipv4.of("10.9.0.2"), Optional.empty()));
            case "name" -> arguments[0].toString().endsWith(".8") ? Optional.of("host-8") : Optional.empty();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }
}
