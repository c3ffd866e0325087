// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.time.Instant;
import java.util.Optional;

/**
 * Converts journal entries to and from JSON lines, such as
 * {@code {"seq":1,"at":"…","event":"step-done","step":"node1/facts",…}}.
 *
 * <p>This is the format of both the journal and the CLI's machine-readable output, so keys and values may be added but
 * never renamed. Instants and durations are ISO 8601. {@link RunEventJsonBinding} defines the fields.
 */
public final class EventJson {
    private record Header(long seq, Instant at) {}

    private record ProblemLine(Instant at, String event, Problem problem) {}

    /** Returns the entry as one line without a terminator. */
    public String toLine(JournalEntry entry) {
        ObjectNode json = RunEventJsonBinding.MAPPER.valueToTree(new Header(entry.seq(), entry.at()));
        ObjectNode event = RunEventJsonBinding.MAPPER.valueToTree(entry.event());
        return json.setAll(event).toString();
    }

    /**
     * Returns the line for a problem that prevented a run from starting, such as
     * {@code {"at":"…","event":"problem","problem":{"code":"confirmation-missing",…}}}.
     */
    public String toLine(Instant at, Problem problem) {
        return RunEventJsonBinding.MAPPER
                .valueToTree(new ProblemLine(at, "problem", problem))
                .toString();
    }

    /** Parses a line. Returns empty if it is not valid JSON or has an event type that this version does not know. */
    public Optional<JournalEntry> parseEntry(String line) {
        try {
            if (!(RunEventJsonBinding.MAPPER.readTree(line) instanceof ObjectNode json)) {
                return Optional.empty();
            }
            JournalMigration.addMissingFacts(json);
            RunEventJsonBinding.nestMessages(json);
            Header header = RunEventJsonBinding.MAPPER.treeToValue(json, Header.class);
            return Optional.ofNullable(RunEventJsonBinding.MAPPER.treeToValue(json, RunEvent.class))
                    .map(event -> new JournalEntry(header.seq(), header.at(), event));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
