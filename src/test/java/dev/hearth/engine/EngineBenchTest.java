// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.engine.execution.Engine;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.execution.InMemoryJournal;
import dev.hearth.engine.execution.Journal;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the engine's overhead per step with no-op steps, eight at a time or in one chain, as the best of five
 * rounds. It prints the results and asserts no timings.
 */
@Tag("bench")
class EngineBenchTest {
    private static final int ROUNDS = 5;

    @TempDir
    Path folder;

    private int journalCount;

    private interface JournalFactory {
        Journal open() throws Exception;
    }

    private static Plan plan(int size, int lanes, boolean applying) {
        List<TestStep> steps = new ArrayList<>();
        IntFunction<String> name = number -> "s" + number;
        for (int i = 0; i < size; i++) {
            String[] after = i < lanes ? new String[0] : new String[] {name.apply(i - lanes)};
            steps.add(
                    applying ? TestStep.needingApply(name.apply(i), after) : TestStep.satisfied(name.apply(i), after));
        }
        return Plan.of(steps, true);
    }

    private static double measureEngine(int size, int lanes, boolean applying, JournalFactory journalFactory)
            throws Exception {
        double best = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            Plan plan = plan(size, lanes, applying);
            Journal journal = journalFactory.open();
            long start = System.nanoTime();
            assertEquals(
                    RunEvent.Outcome.READY,
                    new Engine(
                                    EngineClock.system(),
                                    new RunLimits(lanes, RunLimits.defaults().gracePeriod()))
                            .start(plan, RunEvent.Mode.APPLY, journal, entry -> {}, line -> {})
                            .await());
            best = Math.min(best, (System.nanoTime() - start) / 1e6 / size);
            if (journal instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
        return best;
    }

    /**
     * Measures the baseline without an engine. Each of the {@code lanes} parallel workers starts its threads one after
     * another.
     */
    private static double measureBareThreads(int size, int lanes) throws Exception {
        double best = Double.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            List<Thread> threads = new ArrayList<>();
            for (int lane = 0; lane < lanes; lane++) {
                threads.add(Thread.startVirtualThread(() -> {
                    try {
                        for (int i = 0; i < size / lanes; i++) {
                            Thread.startVirtualThread(() -> {}).join();
                        }
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                }));
            }
            for (Thread lane : threads) {
                lane.join();
            }
            best = Math.min(best, (System.nanoTime() - start) / 1e6 / size);
        }
        return best;
    }

    @Test
    void measuresOverheadPerStep() throws Exception {
        JournalFactory disk = () -> FileJournal.open(folder.resolve("journal-" + journalCount++ + ".jsonl"));
        for (int lanes : new int[] {8, 1}) {
            for (int size : lanes == 1 ? new int[] {1_000} : new int[] {1_000, 10_000}) {
                double baseline = measureBareThreads(size, lanes);
                for (boolean applying : new boolean[] {false, true}) {
                    double memory = measureEngine(size, lanes, applying, InMemoryJournal::new);
                    double file = measureEngine(size, lanes, applying, disk);
                    System.out.printf(
                            Locale.ROOT,
                            "%6d steps, %d at a time, that %-9s: %.4f ms a step with the journal in memory, %.4f ms on the disk; "
                                    + "bare threads %.4f ms (%.0fx, %.0fx)%n",
                            size,
                            lanes,
                            applying ? "act" : "only look",
                            memory,
                            file,
                            baseline,
                            memory / baseline,
                            file / baseline);
                }
            }
        }
    }
}
