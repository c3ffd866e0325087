// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.NodeWatch.Snapshot;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests for the node watch of every {@link KubernetesApi}, real or simulated. */
@Timeout(60)
public abstract class NodeWatchContract {
    private final BlockingQueue<Snapshot> snapshots = new LinkedBlockingQueue<>();

    /** Returns the API of a reachable cluster whose only node is node1. */
    protected abstract KubernetesApi api() throws Exception;

    protected abstract void joinNode(String node) throws Exception;

    protected abstract void makeApiUnreachable() throws Exception;

    protected abstract void makeApiReachable() throws Exception;

    @Test
    protected void reportsInitialNodesAndJoiningNodes() throws Exception {
        try (var _ = api().watchNodes(snapshots::add)) {
            assertEquals(List.of("node1"), nodeNames(snapshots.take()));
            joinNode("node2");
            assertEquals(
                    List.of("node1", "node2"),
                    nodeNames(awaitSnapshot(snapshot -> snapshot.nodes().size() == 2)));
        }
    }

    @Test
    protected void reportsOutageOnceWithLastKnownNodesThenRecovers() throws Exception {
        try (var _ = api().watchNodes(snapshots::add)) {
            awaitSnapshot(snapshot -> !snapshot.nodes().isEmpty());
            makeApiUnreachable();
            Snapshot unreachable = awaitSnapshot(snapshot -> snapshot.outage().isPresent());
            assertEquals(List.of("node1"), nodeNames(unreachable));
            assertEquals(
                    ProblemCode.API_UNREACHABLE,
                    unreachable.outage().orElseThrow().code());
            assertEquals(RetryHint.SOON, unreachable.outage().orElseThrow().retry());
            makeApiReachable();
            Snapshot next = snapshots.take();
            assertTrue(next.outage().isEmpty());
            assertEquals(List.of("node1"), nodeNames(next));
        }
    }

    @Test
    protected void startsAsUnreachableWhenApiIsDown() throws Exception {
        KubernetesApi api = api();
        makeApiUnreachable();
        try (var _ = api.watchNodes(snapshots::add)) {
            Snapshot unreachable = snapshots.take();
            assertTrue(unreachable.outage().isPresent());
            assertEquals(List.of(), unreachable.nodes());
            makeApiReachable();
            assertEquals(List.of("node1"), nodeNames(snapshots.take()));
        }
    }

    @Test
    protected void publishesNothingAfterClose() throws Exception {
        try (var _ = api().watchNodes(snapshots::add)) {
            snapshots.take();
        }
        snapshots.clear();
        BlockingQueue<Snapshot> secondSnapshots = new LinkedBlockingQueue<>();
        try (var _ = api().watchNodes(secondSnapshots::add)) {
            joinNode("node2");
            for (Snapshot snapshot = secondSnapshots.take(); snapshot.nodes().size() < 2; ) {
                snapshot = secondSnapshots.take();
            }
        }
        assertNull(snapshots.poll());
    }

    private Snapshot awaitSnapshot(Predicate<Snapshot> condition) throws InterruptedException {
        Snapshot snapshot = snapshots.take();
        while (!condition.test(snapshot)) {
            snapshot = snapshots.take();
        }
        return snapshot;
    }

    private static List<String> nodeNames(Snapshot snapshot) {
        return snapshot.nodes().stream().map(KubernetesNode::name).toList();
    }
}
