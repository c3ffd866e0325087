// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.engine.plan.DurationStats;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The durations of steps in earlier runs, read from journals and used for time estimates. Steps that were only probed
 * do not count.
 */
public final class StepDurationHistory {
    private final Map<String, List<Sample>> samplesByKey = new HashMap<>();

    private record Sample(int run, Duration duration) {}

    private StepDurationHistory() {}

    /** @param entries the entries of one journal, or of several concatenated */
    public static StepDurationHistory of(Iterable<JournalEntry> entries) {
        StepDurationHistory history = new StepDurationHistory();
        int run = 0;
        for (JournalEntry entry : entries) {
            if (entry.event() instanceof RunEvent.RunStarted) {
                run++;
            } else if (entry.event() instanceof RunEvent.StepDone done) {
                Sample sample = new Sample(run, done.duration());
                history.samplesByKey
                        .computeIfAbsent(done.step().value(), step -> new ArrayList<>())
                        .add(sample);
                history.samplesByKey
                        .computeIfAbsent(nodeIndependentKey(done.step()), step -> new ArrayList<>())
                        .add(sample);
            }
        }
        return history;
    }

    /** Returns whether no step was ever applied. */
    public boolean isEmpty() {
        return samplesByKey.isEmpty();
    }

    /**
     * Returns the statistics of a step or, if it never ran, of the same step on other nodes. For an even number of
     * samples the upper median is used.
     */
    public Optional<DurationStats> statsFor(StepId step) {
        return Optional.ofNullable(samplesByKey.getOrDefault(step.value(), samplesByKey.get(nodeIndependentKey(step))))
                .map(StepDurationHistory::of);
    }

    private static DurationStats of(List<Sample> samples) {
        List<Duration> sorted = samples.stream().map(Sample::duration).sorted().toList();
        int runs = (int) samples.stream().mapToInt(Sample::run).distinct().count();
        return new DurationStats(sorted.getFirst(), sorted.get(sorted.size() / 2), sorted.getLast(), runs);
    }

    /**
     * Returns the step id without its node, such as {@code /join-server} for {@code node2/join-server}. No step id
     * starts with a slash.
     */
    private static String nodeIndependentKey(StepId step) {
        return '/' + step.value().substring(step.value().indexOf('/') + 1);
    }
}
