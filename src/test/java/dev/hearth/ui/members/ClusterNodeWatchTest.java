// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.UseCases;
import dev.hearth.application.WatchNodes;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.port.NodeWatch;
import dev.hearth.ui.testing.FakeAdapters;
import dev.hearth.ui.testing.UiSamples;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ClusterNodeWatchTest {
    private final ClusterSpec spec = Objects.requireNonNull(
            ClusterDraftValidator.validate(UiSamples.draft()).spec());
    private final FakeAdapters adapters = new FakeAdapters();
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
        assertEquals(1, adapters.openWatches);
        watch.stop();
        background.remove().run();
        assertEquals(0, adapters.openWatches);
        assertTrue(watch.stateProperty().getValue().isEmpty());
    }

    @Test
    void listsUnplannedNodesLastAndIgnoresSnapshotsAfterStop() {
        List<Consumer<NodeWatch.Snapshot>> listeners = new ArrayList<>();
        // The stub only lets the test decide when a snapshot arrives.
        UseCases manual = new UseCases(adapters) {
            @Override
            public WatchNodes watchNodes() {
                return new WatchNodes(ports) {
                    @Override
                    public NodeWatch start(ClusterSpec watched, Consumer<NodeWatch.Snapshot> listener) {
                        listeners.add(listener);
                        return () -> {};
                    }
                };
            }
        };
        ClusterNodeWatch manualWatch =
                new ClusterNodeWatch(manual.watchNodes(), Runnable::run, Runnable::run, adapters.clock());
        NodeWatch.Snapshot snapshot = new NodeWatch.Snapshot(
                List.of(new KubernetesNode("spare", Map.of("Ready", "True"), List.of(), "", Map.of())),
                Optional.empty());
        manualWatch.start(spec, List.of());
        listeners.getFirst().accept(snapshot);
        assertEquals(
                List.of("node1 -", "node2 -", "node3 -", "spare True"),
                manualWatch.stateProperty().getValue().orElseThrow().members().stream()
                        .map(member -> member.name() + " " + member.ready())
                        .toList());
        manualWatch.stop();
        listeners.getFirst().accept(snapshot);
        assertEquals(Optional.empty(), manualWatch.stateProperty().getValue());
    }

    /** When the watch finishes opening, the window and its background executor may already be gone. */
    @Test
    void openingThreadClosesWatchIfStoppedMeanwhile() {
        watch.start(spec, List.of());
        watch.stop();
        background.remove().run();
        assertEquals(0, adapters.openWatches);
        assertEquals(0, background.size());
    }
}
