// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.run;

import dev.hearth.engine.plan.Past;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How long steps took before, from journals; to tell people how long it may take now. Steps that only looked do not
 * count.
 */
public final class PastRuns {
    private final Map<String, List<Sample>> took = new HashMap<>();

    private record Sample(int run, Duration took) {}

    private PastRuns() {}

    /** @param entries of one journal or of several, one after the other */
    public static PastRuns of(Iterable<Entry> entries) {
        PastRuns past = new PastRuns();
        int run = 0;
        for (Entry entry : entries) {
            if (entry.event() instanceof Event.RunStarted) {
                run++;
            } else if (entry.event() instanceof Event.StepDone done) {
                Sample sample = new Sample(run, done.took());
                past.took
                        .computeIfAbsent(done.step().value(), step -> new ArrayList<>())
                        .add(sample);
                past.took
                        .computeIfAbsent(work(done.step()), step -> new ArrayList<>())
                        .add(sample);
            }
        }
        return past;
    }

    /** Whether nothing was ever done. */
    public boolean isEmpty() {
        return took.isEmpty();
    }

    /**
     * How long the step took; where it was never done, how long the same work took on other nodes. Of an even number,
     * the longer of the two in the middle counts as usual.
     */
    public Optional<Past> before(StepId step) {
        return Optional.ofNullable(took.getOrDefault(step.value(), took.get(work(step))))
                .map(PastRuns::of);
    }

    private static Past of(List<Sample> samples) {
        List<Duration> sorted = samples.stream().map(Sample::took).sorted().toList();
        int runs = (int) samples.stream().mapToInt(Sample::run).distinct().count();
        return new Past(sorted.getFirst(), sorted.get(sorted.size() / 2), sorted.getLast(), runs);
    }

    /** What is done, wherever: {@code /join-server} of {@code node2/join-server}. No step's id begins like that. */
    private static String work(StepId step) {
        return '/' + step.value().substring(step.value().indexOf('/') + 1);
    }
}
