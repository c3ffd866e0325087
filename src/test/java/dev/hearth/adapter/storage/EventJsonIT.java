// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EventJsonIT {
    private static final StepId STEP = StepId.of("node1/facts");
    private static final Instant AT = Instant.parse("2026-11-22T10:00:00.123456789Z");
    static final Problem PROBLEM = Problem.blocking(
                    ProblemCode.DISK_FULL, Map.of("host", "node1", "path", "/var \"x\"\n"))
            .withField(FieldPath.node(0, "host"))
            .withDetail("ENOSPC")
            .withRetry(RetryHint.NEVER);
    private static final List<PlannedChange> CHANGES =
            List.of(new PlannedChange(PlannedChange.Verb.UPLOAD, "/usr/local/bin/k3s", "node1"));
    static final List<RunEvent> EVENTS = List.of(
            new RunEvent.RunStarted("0123456789abcdef", RunEvent.Mode.DRY_RUN, List.of(STEP, StepId.of("b"))),
            new RunEvent.StepProbing(STEP),
            new RunEvent.StepSatisfied(STEP, "Ready=True"),
            new RunEvent.StepWouldAct(STEP, "missing", CHANGES, true),
            new RunEvent.StepUnknown(STEP, "node1/token", CHANGES),
            new RunEvent.StepActing(STEP, 2, "missing", CHANGES),
            new RunEvent.StepProgress(STEP, 0.25, "1 of 4 MB"),
            new RunEvent.StepVerifying(STEP, 3, "https://vip", "refused – Ärger", Duration.ofMillis(1500)),
            new RunEvent.StepVerifying(STEP, 4, "https://vip", "0/1", Duration.ofMillis(2500), PROBLEM),
            new RunEvent.StepDone(STEP, "there", Duration.ofNanos(1_234_567_890)),
            new RunEvent.StepFailed(STEP, PROBLEM),
            new RunEvent.StepSkipped(STEP, StepId.of("b")),
            new RunEvent.StepCancelled(STEP),
            new RunEvent.CancelRequested(RunEvent.CancelMode.FINISH_STEPS),
            new RunEvent.RunProblem(PROBLEM),
            new RunEvent.RunEnded(RunEvent.Outcome.CANCELLED, Duration.ofMinutes(2)));
    private final EventJson json = new EventJson();

    @Test
    void roundTripsEveryEventType() {
        Set<Class<?>> kinds = new HashSet<>();
        long seq = 0;
        for (RunEvent event : EVENTS) {
            JournalEntry entry = new JournalEntry(++seq, AT, event);
            String line = json.toLine(entry);
            assertEquals(Optional.of(entry), json.parseEntry(line), line);
            assertEquals(-1, line.indexOf('\n'), line);
            kinds.add(event.getClass());
        }
        Set<Class<?>> all = Arrays.stream(RunEvent.class.getPermittedSubclasses())
                .flatMap(kind -> kind.isSealed()
                        ? Arrays.stream(kind.getPermittedSubclasses())
                        : java.util.stream.Stream.of(kind))
                .collect(Collectors.toSet());
        assertEquals(all, kinds, "each kind has an example here");
    }

    /** Other programs and existing journals depend on this format. */
    @Test
    void keepsFormatStable() {
        assertEquals(
                "{\"seq\":1,\"at\":\"2026-11-22T10:00:00.123456789Z\",\"event\":\"step-done\",\"step\":\"node1/facts\",\"evidence\":\"there\",\"took\":\"PT1.5S\"}",
                json.toLine(new JournalEntry(1, AT, new RunEvent.StepDone(STEP, "there", Duration.ofMillis(1500)))));
        assertEquals(
                "{\"seq\":2,\"at\":\"2026-11-22T10:00:00.123456789Z\",\"event\":\"step-failed\",\"step\":\"node1/facts\",\"problem\":{\"code\":\"disk-full\","
                        + "\"severity\":\"blocking\",\"field\":\"nodes[0].host\",\"args\":{\"host\":\"node1\",\"path\":\"/var \\\"x\\\"\\n\"},\"detail\":\"ENOSPC\",\"retry\":\"never\"}}",
                json.toLine(new JournalEntry(2, AT, new RunEvent.StepFailed(STEP, PROBLEM))));
        assertEquals(
                "{\"seq\":3,\"at\":\"2026-11-22T10:00:00.123456789Z\",\"event\":\"step-acting\",\"step\":\"node1/facts\",\"attempt\":1,\"why\":\"missing\","
                        + "\"changes\":[{\"verb\":\"upload\",\"subject\":\"/usr/local/bin/k3s\",\"place\":\"node1\"}]}",
                json.toLine(new JournalEntry(3, AT, new RunEvent.StepActing(STEP, 1, "missing", CHANGES))));
    }

    @Test
    void ignoresUnknownEventsAndKeys() {
        assertEquals(
                Optional.empty(),
                json.parseEntry(
                        "{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"step-rested\",\"step\":\"a\"}"));
        assertEquals(
                Optional.empty(),
                json.parseEntry("{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"world-ended\"}"));
        assertEquals(
                Optional.of(new JournalEntry(
                        1, Instant.parse("2026-11-22T10:00:00Z"), new RunEvent.StepCancelled(StepId.of("a")))),
                json.parseEntry(
                        "{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"step-cancelled\",\"step\":\"a\",\"mood\":\"bad\"}"));
    }

    @Test
    void readsUnknownProblemCodeAsUnexpected() {
        String line = json.toLine(new JournalEntry(1, AT, new RunEvent.StepFailed(STEP, PROBLEM)))
                .replace("disk-full", "disk-on-fire");
        RunEvent.StepFailed failed =
                (RunEvent.StepFailed) json.parseEntry(line).orElseThrow().event();
        assertEquals(ProblemCode.UNEXPECTED, failed.problem().code());
        assertEquals("disk-on-fire", failed.problem().args().get("code"));
    }

    @Test
    void returnsEmptyForMalformedLines() {
        for (String malformed : List.of(
                "",
                "{",
                "[]",
                "null",
                "17",
                "\u0000\u0000\u0000",
                "{\"seq\":\"x\"}",
                "{\"seq\":1,\"at\":\"yesterday\",\"event\":\"step-probing\",\"step\":\"a\"}",
                "{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"step-probing\",\"step\":\"Not An Id\"}",
                "{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\",\"event\":\"run-ended\",\"outcome\":\"ready\",\"took\":\"long\"}")) {
            assertEquals(Optional.empty(), json.parseEntry(malformed), malformed);
        }
    }
}
