// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.ui.testing.FakeAdapters;
import dev.hearth.ui.testing.UiSamples;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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
