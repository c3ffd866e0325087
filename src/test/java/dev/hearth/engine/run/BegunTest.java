// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BegunTest {
    private static final Event STARTED = new Event.RunStarted("f", Event.Mode.APPLY, List.of());
    private static final Event LOOKED = new Event.StepSatisfied(StepId.of("node1/connect"), "");
    private static final Event ACTED = new Event.StepActing(StepId.of("node1/install"), 1, "absent", List.of());

    @Test
    void whatWasCutOffIsBegunUntilARunEndsReady() {
        assertEquals(Optional.empty(), since());
        assertEquals(Optional.empty(), since(STARTED, LOOKED, ended(Event.Outcome.FAILED)), "nothing was changed");
        assertEquals(Optional.of(at(0)), since(STARTED, LOOKED, ACTED));
        assertEquals(
                Optional.of(at(0)),
                since(STARTED, ACTED, ended(Event.Outcome.CANCELLED), STARTED, LOOKED, ended(Event.Outcome.FAILED)),
                "what a run changed is there after one that got nowhere");
        assertEquals(Optional.of(at(2)), since(STARTED, ACTED, STARTED, ACTED));
        assertEquals(Optional.empty(), since(STARTED, ACTED, STARTED, LOOKED, ended(Event.Outcome.READY)));
    }

    @Test
    void whatWasRightIsKnownUntilARunEndsReady() {
        StepId node = StepId.of("node1/connect");
        assertEquals(
                Map.of(node, "ssh b"),
                Begun.right(entries(
                        STARTED,
                        new Event.StepSatisfied(node, "ssh a"),
                        ended(Event.Outcome.READY),
                        STARTED,
                        new Event.StepDone(node, "ssh b", Duration.ZERO),
                        ACTED)));
        assertEquals(Map.of(), Begun.right(entries(STARTED, LOOKED, ended(Event.Outcome.READY))));
    }

    private static Event ended(Event.Outcome outcome) {
        return new Event.RunEnded(outcome, Duration.ZERO);
    }

    private static Optional<Instant> since(Event... events) {
        return Begun.since(entries(events));
    }

    private static List<Entry> entries(Event... events) {
        List<Entry> entries = new ArrayList<>();
        for (Event event : events) {
            entries.add(new Entry(entries.size() + 1, at(entries.size()), event));
        }
        return entries;
    }

    private static Instant at(int place) {
        return Instant.EPOCH.plusSeconds(place);
    }
}
