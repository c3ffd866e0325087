// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The outcome of a Hearth command.
 *
 * @param output standard output and standard error, interleaved
 * @param seconds elapsed time, including JVM startup
 */
record CommandResult(int exitCode, String output, double seconds) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Waits for a process to exit. Kills it and fails after {@link Lab#TIMEOUT}. */
    static CommandResult await(Process process, Path output) {
        long start = System.nanoTime();
        try {
            if (!process.waitFor(Lab.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("The command timed out:\n" + Lab.read(output));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return new CommandResult(process.exitValue(), Lab.read(output), Lab.secondsSince(start));
    }

    CommandResult assertExitCode(int expected) {
        assertEquals(expected, exitCode, output);
        return this;
    }

    CommandResult assertSuccess() {
        return assertExitCode(0);
    }

    /** Asserts that the command succeeded, ran to its end and changed nothing. */
    CommandResult assertNoChanges() {
        assertSuccess();
        assertFalse(events("run-ended").isEmpty(), output);
        assertEquals(List.of(), changedSteps(), output);
        return this;
    }

    /** Asserts that a {@code status} command reported a healthy cluster. */
    void assertHealthy() {
        assertSuccess();
        assertEquals(
                List.of("healthy"),
                events("health").stream()
                        .map(event -> event.get("level").asText())
                        .toList(),
                output);
    }

    void assertOutputContains(String text) {
        assertTrue(output.contains(text), output);
    }

    /** Returns the problem codes of the steps that failed. */
    List<String> failureCodes() {
        return events("step-failed").stream()
                .map(event -> event.at("/problem/code").asText())
                .toList();
    }

    /**
     * Returns the IDs of the steps that changed something. A step that only waits also emits step-acting, but without
     * changes.
     */
    List<String> changedSteps() {
        return events("step-acting").stream()
                .filter(event -> !event.path("changes").isEmpty())
                .map(CommandResult::stepId)
                .toList();
    }

    /** Returns the evidence that a step reported on completion. Fails if the step did not complete. */
    String evidence(String step) {
        return events("step-done").stream()
                .filter(event -> stepId(event).equals(step))
                .map(event -> event.get("evidence").asText())
                .findFirst()
                .orElseThrow(() -> new AssertionError(step + " did not complete:\n" + output));
    }

    /**
     * Returns the duration of the last plan run within the command. This excludes JVM startup, the preflight checks and
     * the dry run for review.
     */
    double runSeconds() {
        return took(events("run-ended").getLast());
    }

    /** Prints the command's duration and its slowest steps. */
    void report(String description) {
        Lab.report(description, seconds);
        events("step-done").stream()
                .sorted(Comparator.comparingDouble(CommandResult::took).reversed())
                .limit(8)
                .forEach(event -> Lab.report("  " + stepId(event), took(event)));
    }

    private List<JsonNode> events(String type) {
        return output.lines()
                .filter(line -> line.contains("\"event\":\"" + type + "\""))
                .map(CommandResult::parse)
                .toList();
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new AssertionError("Not a JSON event: " + line, e);
        }
    }

    private static String stepId(JsonNode event) {
        return event.get("step").asText();
    }

    private static double took(JsonNode event) {
        return Duration.parse(event.get("took").asText()).toMillis() / 1e3;
    }
}
