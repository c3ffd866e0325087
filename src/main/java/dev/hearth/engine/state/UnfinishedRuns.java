// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.StepId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds unfinished work in a journal. */
public final class UnfinishedRuns {
    private UnfinishedRuns() {}

    /**
     * Returns the start time of the last run that made a change, if its work is unfinished. Returns empty if that run
     * or a later one succeeded, or if no run made a change.
     *
     * @param entries the entries of one journal
     */
    public static Optional<Instant> findStart(Iterable<JournalEntry> entries) {
        Optional<Instant> start = Optional.empty();
        Instant runStart = Instant.EPOCH;
        for (JournalEntry entry : entries) {
            if (entry.event() instanceof RunEvent.RunStarted) {
                runStart = entry.at();
            } else if (entry.event() instanceof RunEvent.StepActing) {
                start = Optional.of(runStart);
            } else if (entry.event() instanceof RunEvent.RunEnded ended && ended.outcome() == RunEvent.Outcome.READY) {
                start = Optional.empty();
            }
        }
        return start;
    }

    /**
     * Returns the steps that were satisfied or done since the last successful run, with their latest evidence.
     *
     * @param entries the entries of one journal
     */
    public static Map<StepId, StepObservation> completedSteps(Iterable<JournalEntry> entries) {
        Map<StepId, StepObservation> evidenceByStep = new HashMap<>();
        for (JournalEntry entry : entries) {
            switch (entry.event()) {
                case RunEvent.StepSatisfied satisfied -> evidenceByStep.put(satisfied.step(), satisfied.evidence());
                case RunEvent.StepDone done -> evidenceByStep.put(done.step(), done.evidence());
                case RunEvent.RunEnded ended when ended.outcome() == RunEvent.Outcome.READY -> evidenceByStep.clear();
                default -> {}
            }
        }
        return Map.copyOf(evidenceByStep);
    }
}
