// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.run.Entry;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LookingTest {
    private final FakeWorkbench bench = new FakeWorkbench();
    private final Deque<Runnable> window = new ArrayDeque<>();
    private final List<List<Entry>> heard = new ArrayList<>();
    private final Looking looking = new Looking(bench, Runnable::run, window::add);

    private final Looking.Watcher watcher = new Looking.Watcher() {
        @Override
        public void planned(Prepared prepared) {}

        @Override
        public void heard(Prepared prepared, List<Entry> entries) {
            heard.add(entries);
        }

        @Override
        public void failed(Problem problem) {
            throw new AssertionError(problem);
        }
    };

    private void begin() {
        begin(looking);
    }

    private void begin(Looking looking) {
        ClusterSpec spec =
                Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec()).orElseThrow();
        looking.begin(() -> bench.prepare(spec), watcher);
    }

    private void free() {
        while (!window.isEmpty()) {
            window.remove().run();
        }
    }

    @Test
    void whatComesWhileTheWindowIsBusyIsToldAtOnceAndInOrder() {
        begin();
        assertTrue(looking.goesOn());
        assertTrue(window.size() < 5, "its thread gets one task, not one for each entry");
        free();
        assertEquals(1, heard.size());
        List<Entry> all = heard.getFirst();
        assertEquals(
                LongStream.rangeClosed(1, all.size()).boxed().toList(),
                all.stream().map(Entry::seq).toList());
        assertTrue(Looking.ended(all));
        assertFalse(looking.goesOn());
    }

    /** The window's thread does at once what it gives itself to do. */
    @Test
    void theWindowHasTimeForOthersInBetween() {
        Deque<Runnable> background = new ArrayDeque<>();
        begin(new Looking(bench, background::add, Runnable::run));
        background.remove().run();
        assertEquals(1, heard.size(), "all that came since waits for its turn");
        background.remove().run();
        assertEquals(2, heard.size());
        assertTrue(Looking.ended(heard.getLast()));
    }

    @Test
    void whatAnOlderLookTellsIsNotHeard() {
        begin();
        looking.stop();
        free();
        assertEquals(List.of(), heard);
    }
}
