// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.DurationStats;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StepDurationHistoryTest {
    private static final StepId A = StepId.of("a");

    private static StepDurationHistory historyOf(int... seconds) {
        List<JournalEntry> entries = new ArrayList<>();
        entries.add(new JournalEntry(
                1, Instant.EPOCH, new RunEvent.StepSatisfied(A, StepObservation.of(LocalizableMessage.verbatim("x")))));
        for (int duration : seconds) {
            entries.add(new JournalEntry(
                    1,
                    Instant.EPOCH,
                    new RunEvent.StepDone(
                            A, StepObservation.of(LocalizableMessage.verbatim("x")), Duration.ofSeconds(duration))));
        }
        return StepDurationHistory.of(entries);
    }

    @Test
    void computesMinMedianAndMax() {
        assertEquals(Optional.of(stats(10, 20, 300)), historyOf(300, 10, 20).statsFor(A));
        assertEquals(Optional.of(stats(10, 20, 20)), historyOf(20, 10).statsFor(A));
        assertEquals(Optional.of(stats(7, 7, 7)), historyOf(7).statsFor(A));
    }

    @Test
    void hasNoStatsForStepThatNeverRan() {
        assertEquals(Optional.empty(), historyOf().statsFor(A));
        assertTrue(historyOf().isEmpty());
        assertEquals(Optional.empty(), historyOf(7).statsFor(StepId.of("b")));
    }

    @Test
    void fallsBackToSameStepOnOtherNodes() {
        StepDurationHistory history = StepDurationHistory.of(List.of(
                started(),
                done("node2/join-server", 20),
                done("node3/join-server", 30),
                started(),
                done("node3/join-server", 40)));
        assertEquals(
                Optional.of(
                        new DurationStats(Duration.ofSeconds(20), Duration.ofSeconds(30), Duration.ofSeconds(40), 2)),
                history.statsFor(StepId.of("node4/join-server")));
        assertEquals(
                Optional.of(stats(20, 20, 20)),
                history.statsFor(StepId.of("node2/join-server")),
                "the step's own durations take precedence over those on other nodes");
        assertEquals(Optional.empty(), history.statsFor(StepId.of("node4/join-agent")));
    }

    private static DurationStats stats(int min, int median, int max) {
        return new DurationStats(Duration.ofSeconds(min), Duration.ofSeconds(median), Duration.ofSeconds(max), 1);
    }

    private static JournalEntry started() {
        return new JournalEntry(1, Instant.EPOCH, new RunEvent.RunStarted("plan", RunEvent.Mode.APPLY, List.of()));
    }

    private static JournalEntry done(String step, int seconds) {
        return new JournalEntry(
                1,
                Instant.EPOCH,
                new RunEvent.StepDone(
                        StepId.of(step),
                        StepObservation.of(LocalizableMessage.verbatim("x")),
                        Duration.ofSeconds(seconds)));
    }
}
