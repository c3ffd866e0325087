// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.engine.plan.Past;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PastRunsTest {
    private static final StepId A = StepId.of("a");

    private static PastRuns after(int... seconds) {
        List<Entry> entries = new ArrayList<>();
        entries.add(new Entry(1, Instant.EPOCH, new Event.StepSatisfied(A, "x")));
        for (int took : seconds) {
            entries.add(new Entry(1, Instant.EPOCH, new Event.StepDone(A, "x", Duration.ofSeconds(took))));
        }
        return PastRuns.of(entries);
    }

    @Test
    void usualIsTheMiddleOfWhatItTook() {
        assertEquals(Optional.of(took(10, 20, 300)), after(300, 10, 20).before(A));
        assertEquals(Optional.of(took(10, 20, 20)), after(20, 10).before(A));
        assertEquals(Optional.of(took(7, 7, 7)), after(7).before(A));
    }

    @Test
    void aStepThatWasNeverDoneHasNoPast() {
        assertEquals(Optional.empty(), after().before(A));
        assertTrue(after().isEmpty());
        assertEquals(Optional.empty(), after(7).before(StepId.of("b")));
    }

    @Test
    void whatANodeNeverDidTakesAsLongAsOnTheOthers() {
        PastRuns past = PastRuns.of(List.of(
                started(),
                done("node2/join-server", 20),
                done("node3/join-server", 30),
                started(),
                done("node3/join-server", 40)));
        assertEquals(
                Optional.of(new Past(Duration.ofSeconds(20), Duration.ofSeconds(30), Duration.ofSeconds(40), 2)),
                past.before(StepId.of("node4/join-server")));
        assertEquals(
                Optional.of(took(20, 20, 20)),
                past.before(StepId.of("node2/join-server")),
                "its own time counts first");
        assertEquals(Optional.empty(), past.before(StepId.of("node4/join-agent")));
    }

    private static Past took(int least, int usual, int most) {
        return new Past(Duration.ofSeconds(least), Duration.ofSeconds(usual), Duration.ofSeconds(most), 1);
    }

    private static Entry started() {
        return new Entry(1, Instant.EPOCH, new Event.RunStarted("plan", Event.Mode.APPLY, List.of()));
    }

    private static Entry done(String step, int seconds) {
        return new Entry(1, Instant.EPOCH, new Event.StepDone(StepId.of(step), "x", Duration.ofSeconds(seconds)));
    }
}
