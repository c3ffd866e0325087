// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnfinishedRunsTest {
    private static final RunEvent STARTED = new RunEvent.RunStarted("f", RunEvent.Mode.APPLY, List.of());
    private static final RunEvent SATISFIED =
            new RunEvent.StepSatisfied(StepId.of("node1/connect"), StepObservation.NONE);
    private static final RunEvent APPLIED =
            new RunEvent.StepActing(StepId.of("node1/install"), 1, LocalizableMessage.verbatim("absent"), List.of());

    @Test
    void interruptedRunIsUnfinishedUntilLaterRunSucceeds() {
        assertEquals(Optional.empty(), unfinishedSince());
        assertEquals(
                Optional.empty(),
                unfinishedSince(STARTED, SATISFIED, ended(RunEvent.Outcome.FAILED)),
                "a run that changed nothing leaves no unfinished work");
        assertEquals(Optional.of(at(0)), unfinishedSince(STARTED, SATISFIED, APPLIED));
        assertEquals(
                Optional.of(at(0)),
                unfinishedSince(
                        STARTED,
                        APPLIED,
                        ended(RunEvent.Outcome.CANCELLED),
                        STARTED,
                        SATISFIED,
                        ended(RunEvent.Outcome.FAILED)),
                "earlier changes remain unfinished after a failed run that changed nothing");
        assertEquals(Optional.of(at(2)), unfinishedSince(STARTED, APPLIED, STARTED, APPLIED));
        assertEquals(
                Optional.empty(), unfinishedSince(STARTED, APPLIED, STARTED, SATISFIED, ended(RunEvent.Outcome.READY)));
    }

    private static RunEvent ended(RunEvent.Outcome outcome) {
        return new RunEvent.RunEnded(outcome, Duration.ZERO);
    }

    private static Optional<Instant> unfinishedSince(RunEvent... events) {
        return UnfinishedRuns.findStart(entries(events));
    }

    private static List<JournalEntry> entries(RunEvent... events) {
        List<JournalEntry> entries = new ArrayList<>();
        for (RunEvent event : events) {
            entries.add(new JournalEntry(entries.size() + 1, at(entries.size()), event));
        }
        return entries;
    }

    private static Instant at(int index) {
        return Instant.EPOCH.plusSeconds(index);
    }
}
