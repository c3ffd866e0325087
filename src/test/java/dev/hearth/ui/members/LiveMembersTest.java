// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LiveMembersTest {
    private final ClusterSpec spec =
            Objects.requireNonNull(ClusterDrafts.check(Samples.draft()).spec());
    private final FakeWorkbench bench = new FakeWorkbench();
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final LiveMembers live = new LiveMembers(bench, background::add, Runnable::run);

    @Test
    void theNodesAreFollowedUntilNobodyLooks() {
        live.follow(spec, List.of());
        background.remove().run();
        assertEquals(
                spec.nodes().size(),
                live.liveProperty().getValue().orElseThrow().members().size());
        assertEquals(1, bench.watches);
        live.stop();
        background.remove().run();
        assertEquals(0, bench.watches);
        assertTrue(live.liveProperty().getValue().isEmpty());
    }

    /** The window may be gone by then, and what works in its background with it. */
    @Test
    void aWatchThatOpensTooLateIsClosedByWhoeverOpenedIt() {
        live.follow(spec, List.of());
        live.stop();
        background.remove().run();
        assertEquals(0, bench.watches);
        assertEquals(0, background.size());
    }
}
