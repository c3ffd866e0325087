// SPDX-License-Identifier: Apache-2.0
package dev.hearth.compatibility;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares current JSON lines with released ones. New lines, fields and steps are allowed, and sentences may be
 * reworded; nothing else may differ.
 */
final class ReleasedJsonComparison {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Events whose number and content depend on timing. Only their field names and types are compared. */
    private static final Set<String> SAMPLED_EVENTS = Set.of("step-probing", "step-progress", "step-verifying");

    /** Fields with text for people. They must be present and not blank, but may be reworded. */
    private static final Set<String> SENTENCE_FIELDS =
            Set.of("evidence", "why", "note", "polled", "answer", "detail", "figure");

    /**
     * Matches the subjects of planned changes in the recorded output that are English phrases, which may be reworded.
     * All other subjects are names, paths or commands, and must not change.
     */
    private static final Pattern PHRASE_SUBJECT = Pattern.compile(
            ".* put aside.*|etcd := .*|.* stopped|.*, API silent for some seconds|for good: .*|.*; own settings belong in .*");

    /** The subjects of changes that steps have gained. Any other additional change is a difference. */
    private static final Pattern ADDED_CHANGES = Pattern.compile(
            "\\.hearth|apps/hearth-example/middleware\\.yaml|etcd snapshots: .* \\(lost permanently\\)"
                    + "|ConfigMap kube-system/hearth-plan|Deployment kube-system/coredns|Node \\S+ hearth\\.dev/restart-.*");

    /** Parts of a text that change from run to run, or with the bundled component versions. */
    private static final Pattern VARYING_TEXT = Pattern.compile(String.join(
            "|",
            "\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z)?", // date or instant
            "\\d{8}-\\d{6}", // time stamp in a snapshot name
            "\\b[0-9a-f]{8,64}\\b", // checksum, commit id or Unix time
            "\\d+\\.\\d s\\b|^\\d+\\.\\d$", // measured duration
            "(?<![\\d.])\\d+\\.\\d+\\.\\d+(?![\\d.])")); // version, but not an IP address

    private ReleasedJsonComparison() {}

    static JsonNode parse(String line) {
        try {
            return MAPPER.readTree(line);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + line, e);
        }
    }

    /**
     * Returns a description of each released line that the current output lacks. Parallel steps may come in any order.
     */
    static List<String> findMissing(List<String> released, List<String> current) {
        List<JsonNode> unmatched = new ArrayList<>(
                current.stream().map(ReleasedJsonComparison::parse).toList());
        List<String> missing = new ArrayList<>();
        Set<JsonNode> overAtOnce = findWaitsThatWereOverAtOnce(released, unmatched);
        for (String line : released) {
            JsonNode expected = parse(line);
            if (overAtOnce.contains(expected.path("step"))
                    && (isEvent(expected, "step-acting") || isEvent(expected, "step-done"))) {
                continue;
            }
            IntStream.range(0, unmatched.size())
                    .filter(i -> matchesLine(expected, unmatched.get(i)))
                    .findFirst()
                    .ifPresentOrElse(
                            i -> unmatched.remove(i),
                            () -> missing.add("\nreleased: " + line + "\n current: "
                                    + unmatched.stream()
                                            .filter(other -> hasSame("event", expected, other)
                                                    && hasSame("step", expected, other))
                                            .toList()));
        }
        return missing;
    }

    /** Returns the steps that only waited in the recording, and whose first probe now came late enough to succeed. */
    private static Set<JsonNode> findWaitsThatWereOverAtOnce(List<String> released, List<JsonNode> current) {
        return released.stream()
                .map(ReleasedJsonComparison::parse)
                .filter(line ->
                        isEvent(line, "step-acting") && line.path("changes").isEmpty())
                .filter(line ->
                        current.stream().anyMatch(now -> isEvent(now, "step-satisfied") && hasSame("step", line, now)))
                .filter(line ->
                        current.stream().noneMatch(now -> isEvent(now, "step-acting") && hasSame("step", line, now)))
                .map(line -> line.path("step"))
                .collect(Collectors.toSet());
    }

    private static boolean isEvent(JsonNode line, String event) {
        return line.path("event").asText().equals(event);
    }

    private static boolean matchesLine(JsonNode expected, JsonNode actual) {
        if (!hasSame("event", expected, actual)) {
            return false;
        }
        boolean sampled = SAMPLED_EVENTS.contains(expected.path("event").asText());

        return expected.properties().stream().allMatch(field -> {
            JsonNode value = actual.path(field.getKey());
            // A suspected cause is reported only if the poll happens to see it.
            if (field.getKey().equals("suspect") && value.isMissingNode()) {
                return true;
            }
            // A step that only waits gives the state that its first poll saw, which has no message key if it is quoted.
            if (field.getKey().equals("whyMessage")
                    && value.isMissingNode()
                    && expected.path("changes").isEmpty()) {
                return true;
            }
            return field.getValue().getNodeType() == value.getNodeType()
                    && switch (field.getKey()) {
                        case "seq" -> value.isIntegralNumber();
                        case "at" -> Instant.parse(value.asText()).isAfter(Instant.EPOCH);
                        case "took", "waited" -> !Duration.parse(value.asText()).isNegative();
                        case "fingerprint" -> !value.asText().isEmpty();
                        case "steps" ->
                            field.getValue()
                                    .valueStream()
                                    .allMatch(step -> value.valueStream().anyMatch(step::equals));
                        default -> sampled || matchesField(field.getKey(), field.getValue(), value);
                    };
        });
    }

    /** Returns whether the actual tree has every field and value of the expected one, apart from varying text. */
    static boolean matches(JsonNode expected, JsonNode actual) {
        if (expected.isObject()) {
            return actual.isObject()
                    && expected.properties().stream()
                            .allMatch(field ->
                                    matchesField(field.getKey(), field.getValue(), actual.path(field.getKey())));
        } else if (expected.isArray()) {
            return actual.isArray()
                    && expected.size() == actual.size()
                    && IntStream.range(0, expected.size()).allMatch(i -> matches(expected.get(i), actual.get(i)));
        } else if (expected.isTextual()) {
            return actual.isTextual() && mask(expected).equals(mask(actual));
        }
        return expected.equals(actual);
    }

    private static boolean matchesField(String name, JsonNode expected, JsonNode actual) {
        // These hold the message keys and arguments of a sentence, and a list of sentences.
        if (name.endsWith("Message") || name.equals("not-checked")) {
            return expected.isContainerNode() ? actual.isContainerNode() : !actual.isMissingNode();
        }
        if (name.equals("changes") && actual.isArray()) {
            return matches(comparableChanges(expected, expected), comparableChanges(actual, expected));
        }
        boolean isSentence = expected.isTextual()
                && !expected.asText().isBlank()
                && (SENTENCE_FIELDS.contains(name)
                        || (name.equals("subject")
                                && PHRASE_SUBJECT.matcher(expected.asText()).matches()));
        return isSentence ? actual.isTextual() && !actual.asText().isBlank() : matches(expected, actual);
    }

    /** Leaves out the changes that a step has gained, and evicted pods, which depend on the scheduler's timing. */
    private static JsonNode comparableChanges(JsonNode changes, JsonNode released) {
        List<String> releasedSubjects = released.findValuesAsText("subject");
        return MAPPER.valueToTree(changes.valueStream()
                .filter(change -> {
                    String subject = change.path("subject").asText();
                    return !subject.startsWith("Pod ")
                            && (!ADDED_CHANGES.matcher(subject).matches() || releasedSubjects.contains(subject));
                })
                .toList());
    }

    private static String mask(JsonNode text) {
        return VARYING_TEXT.matcher(text.asText()).replaceAll("*");
    }

    private static boolean hasSame(String field, JsonNode one, JsonNode other) {
        return one.path(field).equals(other.path(field));
    }
}
