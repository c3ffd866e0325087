// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import java.time.Instant;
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
}
