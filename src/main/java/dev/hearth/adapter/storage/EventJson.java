// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Converts journal entries to and from JSON lines, such as
 * {@code {"seq":1,"at":"…","event":"step-done","step":"node1/facts",…}}.
 *
 * <p>This is the format of both the journal and the CLI's machine-readable output, so keys and values may be added but
 * never renamed. Instants and durations are ISO 8601.
 */
public final class EventJson {
    private final ObjectMapper mapper = new ObjectMapper();

    /** Returns the entry as one line without a terminator. */
    public String toLine(JournalEntry entry) {
        return toLine(toJson(entry));
    }

    private String toLine(ObjectNode json) {
        try {
            return mapper.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts and numbers is always JSON", e);
        }
    }

    /**
     * Returns the line for a problem that prevented a run from starting, such as
     * {@code {"at":"…","event":"problem","problem":{"code":"confirmation-missing",…}}}.
     */
    public String toLine(Instant at, Problem problem) {
        ObjectNode json = mapper.createObjectNode();
        json.put("at", at.toString()).put("event", "problem").set("problem", JsonValues.writeProblem(mapper, problem));
        return toLine(json);
    }

    /** Parses a line. Returns empty if it is not valid JSON or has an event type that this version does not know. */
    public Optional<JournalEntry> parseEntry(String line) {
        try {
            JsonNode json = mapper.readTree(line);
            return parseEvent(json)
                    .map(event -> new JournalEntry(
                            JsonValues.readLong(json, "seq"), Instant.parse(JsonValues.readText(json, "at")), event));
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private ObjectNode toJson(JournalEntry entry) {
        ObjectNode json = mapper.createObjectNode();
        json.put("seq", entry.seq()).put("at", entry.at().toString()).put("event", eventName(entry.event()));
        if (entry.event() instanceof RunEvent.StepEvent event) {
            json.put("step", event.step().value());
        }
        switch (entry.event()) {
            case RunEvent.RunStarted e -> {
                json.put("fingerprint", e.fingerprint()).put("mode", JsonValues.toKebabCase(e.mode()));
                json.set("steps", JsonValues.writeStepIds(mapper, e.steps()));
            }
            case RunEvent.StepProbing e -> {}
            case RunEvent.StepSatisfied e -> json.put("evidence", e.evidence());
            case RunEvent.StepWouldAct e ->
                json.put("why", e.reason())
                        .put("drifted", e.drifted())
                        .set("changes", JsonValues.writeChanges(mapper, e.changes()));
            case RunEvent.StepUnknown e ->
                json.put("after", e.after()).set("changes", JsonValues.writeChanges(mapper, e.changes()));
            case RunEvent.StepActing e ->
                json.put("attempt", e.attempt())
                        .put("why", e.reason())
                        .set("changes", JsonValues.writeChanges(mapper, e.changes()));
            case RunEvent.StepProgress e -> json.put("fraction", e.fraction()).put("note", e.note());
            case RunEvent.StepVerifying e -> {
                json.put("attempt", e.attempt())
                        .put("polled", e.pollTarget())
                        .put("answer", e.status())
                        .put("waited", e.waited().toString());
                if (e.suspectedCause() != null) {
                    json.set("suspect", JsonValues.writeProblem(mapper, e.suspectedCause()));
                }
            }
            case RunEvent.StepDone e ->
                json.put("evidence", e.evidence()).put("took", e.duration().toString());
            case RunEvent.StepFailed e -> json.set("problem", JsonValues.writeProblem(mapper, e.problem()));
            case RunEvent.StepSkipped e -> json.put("by", e.rootFailure().value());
            case RunEvent.StepCancelled e -> {}
            case RunEvent.CancelRequested e -> json.put("cancel", JsonValues.toKebabCase(e.cancel()));
            case RunEvent.RunProblem e -> json.set("problem", JsonValues.writeProblem(mapper, e.problem()));
            case RunEvent.RunEnded e ->
                json.put("outcome", JsonValues.toKebabCase(e.outcome()))
                        .put("took", e.duration().toString());
        }
        return json;
    }

    /** The names are spelled out so that renaming a class does not change the stored format. */
    private static String eventName(RunEvent event) {
        return switch (event) {
            case RunEvent.RunStarted e -> "run-started";
            case RunEvent.StepProbing e -> "step-probing";
            case RunEvent.StepSatisfied e -> "step-satisfied";
            case RunEvent.StepWouldAct e -> "step-would-act";
            case RunEvent.StepUnknown e -> "step-unknown";
            case RunEvent.StepActing e -> "step-acting";
            case RunEvent.StepProgress e -> "step-progress";
            case RunEvent.StepVerifying e -> "step-verifying";
            case RunEvent.StepDone e -> "step-done";
            case RunEvent.StepFailed e -> "step-failed";
            case RunEvent.StepSkipped e -> "step-skipped";
            case RunEvent.StepCancelled e -> "step-cancelled";
            case RunEvent.CancelRequested e -> "cancel-requested";
            case RunEvent.RunProblem e -> "run-problem";
            case RunEvent.RunEnded e -> "run-ended";
        };
    }

    private static Optional<RunEvent> parseEvent(JsonNode json) {
        return switch (JsonValues.readText(json, "event")) {
            case "run-started" ->
                Optional.of(new RunEvent.RunStarted(
                        JsonValues.readText(json, "fingerprint"),
                        JsonValues.readEnum(RunEvent.Mode.class, json, "mode"),
                        JsonValues.readStepIds(json.path("steps"))));
            case "cancel-requested" ->
                Optional.of(
                        new RunEvent.CancelRequested(JsonValues.readEnum(RunEvent.CancelMode.class, json, "cancel")));
            case "run-problem" -> Optional.of(new RunEvent.RunProblem(JsonValues.readProblem(json.path("problem"))));
            case "run-ended" ->
                Optional.of(new RunEvent.RunEnded(
                        JsonValues.readEnum(RunEvent.Outcome.class, json, "outcome"),
                        JsonValues.readDuration(json, "took")));
            default ->
                json.has("step")
                        ? parseStepEvent(json, StepId.of(JsonValues.readText(json, "step")))
                        : Optional.empty();
        };
    }

    private static Optional<RunEvent> parseStepEvent(JsonNode json, StepId step) {
        return Optional.ofNullable(
                switch (JsonValues.readText(json, "event")) {
                    case "step-probing" -> new RunEvent.StepProbing(step);
                    case "step-satisfied" -> new RunEvent.StepSatisfied(step, JsonValues.readText(json, "evidence"));
                    case "step-would-act" ->
                        new RunEvent.StepWouldAct(
                                step,
                                JsonValues.readText(json, "why"),
                                JsonValues.readChanges(json.path("changes")),
                                json.path("drifted").asBoolean());
                    case "step-unknown" ->
                        new RunEvent.StepUnknown(
                                step, JsonValues.readText(json, "after"), JsonValues.readChanges(json.path("changes")));
                    case "step-acting" ->
                        new RunEvent.StepActing(
                                step,
                                (int) JsonValues.readLong(json, "attempt"),
                                JsonValues.readText(json, "why"),
                                JsonValues.readChanges(json.path("changes")));
                    case "step-progress" ->
                        new RunEvent.StepProgress(
                                step, json.path("fraction").asDouble(), JsonValues.readText(json, "note"));
                    case "step-verifying" -> parseVerifying(json, step);
                    case "step-done" ->
                        new RunEvent.StepDone(
                                step, JsonValues.readText(json, "evidence"), JsonValues.readDuration(json, "took"));
                    case "step-failed" -> new RunEvent.StepFailed(step, JsonValues.readProblem(json.path("problem")));
                    case "step-skipped" -> new RunEvent.StepSkipped(step, StepId.of(JsonValues.readText(json, "by")));
                    case "step-cancelled" -> new RunEvent.StepCancelled(step);
                    default -> null;
                });
    }

    private static RunEvent parseVerifying(JsonNode json, StepId step) {
        Duration waited = JsonValues.readDuration(json, "waited");
        return new RunEvent.StepVerifying(
                step,
                (int) JsonValues.readLong(json, "attempt"),
                JsonValues.readText(json, "polled"),
                JsonValues.readText(json, "answer"),
                waited,
                json.has("suspect") ? JsonValues.readProblem(json.path("suspect")) : null);
    }
}
