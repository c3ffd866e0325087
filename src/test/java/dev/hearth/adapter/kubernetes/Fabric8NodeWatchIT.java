// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.NodeWatch.Snapshot;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the node watch under each kind of connection failure. */
@Timeout(60)
class Fabric8NodeWatchIT {
    private final BlockingQueue<Snapshot> snapshots = new LinkedBlockingQueue<>();
    private FakeNodesApiServer server;
    private Fabric8KubernetesApiFactory apis;
    private NodeWatch watch;

    @BeforeEach
    void startWatch() throws Exception {
        server = new FakeNodesApiServer();
        server.set("node1", "True");
        apis = new Fabric8KubernetesApiFactory(server.port(), Duration.ofSeconds(8));
        watch = apis.open("127.0.0.1", FakeApiServer.kubeconfig()).watchNodes(snapshots::add);
        assertNextSnapshot("node1=True");
        awaitCount(server.watchCount::get, 1);
    }

    @AfterEach
    void tearDown() {
        watch.close();
        apis.close();
        server.close();
    }

    @Test
    void reportsAddedChangedAndRemovedNodes() throws Exception {
        server.set("node2", "False");
        assertNextSnapshot("node1=True node2=False");
        server.set("node2", "True");
        assertNextSnapshot("node1=True node2=True");
        server.remove("node1");
        assertNextSnapshot("node2=True");
        assertEquals(1, server.listCount.get());
    }

    /** A kubelet heartbeat changes the resourceVersion but nothing that Hearth reports. */
    @Test
    void ignoresHeartbeats() throws Exception {
        server.set("node1", "True");
        server.set("node2", "True");
        assertEquals("node1=True node2=True", describe(snapshots.take()));
    }

    @Test
    void resumesWatchAfterDroppedConnection() throws Exception {
        server.dropWatches();
        awaitCount(server.watchCount::get, 2);
        server.set("node2", "True");
        assertNextSnapshot("node1=True node2=True");
    }

    @Test
    void relistsAfterResourceVersionExpires() throws Exception {
        server.withoutEvents(() -> server.remove("node1"));
        server.withoutEvents(() -> server.set("node7", "True"));
        server.expireWatches();
        Snapshot snapshot = snapshots.take();
        while (!describe(snapshot).equals("node7=True")) {
            snapshot = snapshots.take();
        }
        assertTrue(server.listCount.get() > 1);
    }

    @Test
    void reportsOutageAndRecovery() throws Exception {
        server.stop();
        Snapshot unreachable = snapshots.take();
        assertEquals("node1=True", describe(unreachable));
        assertEquals(
                ProblemCode.API_UNREACHABLE, unreachable.outage().orElseThrow().code());
        server.set("node2", "True");
        server.restart();
        Snapshot recovered = snapshots.take();
        assertEquals("node1=True node2=True", describe(recovered));
        assertTrue(recovered.outage().isEmpty());
    }

    /** Nothing closes the connection to a server that has lost power, so a plain watch would wait forever. */
    @Test
    void detectsServerThatLostPower() throws Exception {
        server.cutPower();
        Snapshot unreachable = snapshots.take();
        assertEquals(
                ProblemCode.API_UNREACHABLE, unreachable.outage().orElseThrow().code());
        server.set("node2", "True");
        server.restorePower();
        Snapshot recovered = snapshots.take();
        assertEquals("node1=True node2=True", describe(recovered));
    }

    @Test
    void publishesNothingAfterClose() throws Exception {
        watch.close();
        int before = server.listCount.get();
        server.set("node2", "True");
        BlockingQueue<Snapshot> secondSnapshots = new LinkedBlockingQueue<>();
        try (var _ = apis.open("127.0.0.1", FakeApiServer.kubeconfig()).watchNodes(secondSnapshots::add)) {
            assertEquals("node1=True node2=True", describe(secondSnapshots.take()));
        }
        assertEquals(before + 1, server.listCount.get());
        assertTrue(snapshots.isEmpty());
    }

    private void assertNextSnapshot(String nodes) throws InterruptedException {
        Snapshot snapshot = snapshots.take();
        assertEquals(nodes, describe(snapshot));
        assertTrue(snapshot.outage().isEmpty());
    }

    private static String describe(Snapshot snapshot) {
        return snapshot.nodes().stream()
                .map(node -> node.name() + "=" + node.conditions().get("Ready"))
                .collect(Collectors.joining(" "));
    }

    private static void awaitCount(IntSupplier count, int expected) throws InterruptedException {
        for (long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30); count.getAsInt() < expected; ) {
            assertTrue(System.nanoTime() < deadline, "still " + count.getAsInt());
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }
}
