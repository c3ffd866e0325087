// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.run;

import dev.hearth.engine.plan.StepId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Whether a journal tells of work that was begun and not finished. */
public final class Begun {
    private Begun() {}

    /**
     * When the last run that changed something began; empty when it, or one after it, ended ready, and when none ever
     * changed anything.
     *
     * @param entries of one journal
     */
    public static Optional<Instant> since(Iterable<Entry> entries) {
        Optional<Instant> since = Optional.empty();
        Instant run = Instant.EPOCH;
        for (Entry entry : entries) {
            if (entry.event() instanceof Event.RunStarted) {
                run = entry.at();
            } else if (entry.event() instanceof Event.StepActing) {
                since = Optional.of(run);
            } else if (entry.event() instanceof Event.RunEnded ended && ended.outcome() == Event.Outcome.READY) {
                since = Optional.empty();
            }
        }
        return since;
    }

    /**
     * What was right at last, and by what that was seen, in the runs after the last one that ended ready.
     *
     * @param entries of one journal
     */
    public static Map<StepId, String> right(Iterable<Entry> entries) {
        Map<StepId, String> right = new HashMap<>();
        for (Entry entry : entries) {
            switch (entry.event()) {
                case Event.StepSatisfied satisfied -> right.put(satisfied.step(), satisfied.evidence());
                case Event.StepDone done -> right.put(done.step(), done.evidence());
                case Event.RunEnded ended when ended.outcome() == Event.Outcome.READY -> right.clear();
                default -> {}
            }
        }
        return Map.copyOf(right);
    }
}
