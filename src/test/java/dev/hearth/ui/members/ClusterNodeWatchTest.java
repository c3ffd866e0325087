// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.port.NodeWatch;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.SimulatedCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ClusterNodeWatchTest {
    private final ClusterSpec spec = SimulatedCluster.shared(3).spec();
    private final InstrumentedAdapters adapters = new InstrumentedAdapters(SimulatedCluster.shared(3));
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final ClusterNodeWatch watch =
            new ClusterNodeWatch(adapters.useCases().watchNodes(), background::add, Runnable::run, adapters.clock());

    @Test
    void watchesNodesUntilStopped() {
        watch.start(spec, List.of());
        background.remove().run();
        assertEquals(
                spec.nodes().size(),
                watch.stateProperty().getValue().orElseThrow().members().size());
        assertEquals(1, adapters.watchers.size());
        watch.stop();
        background.remove().run();
        assertEquals(0, adapters.watchers.size());
        assertTrue(watch.stateProperty().getValue().isEmpty());
    }

    @Test
    void listsUnplannedNodesLastAndIgnoresSnapshotsAfterStop() {

        NodeWatch.Snapshot snapshot = new NodeWatch.Snapshot(
                List.of(new KubernetesNode("spare", Map.of("Ready", "True"), List.of(), "", Map.of())),
                Optional.empty());
        watch.start(spec, List.of());
        background.remove().run();
        Consumer<NodeWatch.Snapshot> listener = adapters.watchers.getFirst();
        listener.accept(snapshot);
        assertEquals(
                List.of("node1 -", "node2 -", "node3 -", "spare True"),
                watch.stateProperty().getValue().orElseThrow().members().stream()
                        .map(member -> member.name() + " " + member.ready())
                        .toList());
        watch.stop();
        listener.accept(snapshot);
        assertEquals(Optional.empty(), watch.stateProperty().getValue());
    }

    /** When the watch finishes opening, the window and its background executor may already be gone. */
    @Test
    void openingThreadClosesWatchIfStoppedMeanwhile() {
        watch.start(spec, List.of());
        watch.stop();
        background.remove().run();
        assertEquals(0, adapters.watchers.size());
        assertEquals(0, background.size());
    }
}
