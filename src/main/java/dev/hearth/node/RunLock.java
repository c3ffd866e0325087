// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The lock file that Hearth keeps on a server while it changes the cluster, so that another Hearth instance waits.
 *
 * @param id the id of the run
 * @param owner {@code user@computer}, for display
 * @param installationId the id of the Hearth installation, stored on its computer
 * @param processId the process ID on that computer
 * @param acquiredAt when the run acquired the lock, by that computer's clock
 */
public record RunLock(String id, String owner, String installationId, long processId, Instant acquiredAt) {
    /**
     * The lock file is on a tmpfs, so it disappears when the server loses power. That is intended, because the holder's
     * SSH connection is lost at the same time.
     */
    public static final String PATH = "/run/hearth/run.lock";

    String text() {
        return "id=%s\nowner=%s\ndesk=%s\nprocess=%d\nsince=%s\n"
                .formatted(id, owner.replaceAll("\\p{Cntrl}", " "), installationId, processId, acquiredAt);
    }

    /** Parses a lock file. Returns empty if it is incomplete or not written by Hearth. */
    static Optional<RunLock> parse(String text) {
        Map<String, String> values = new HashMap<>();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        try {
            return Optional.of(new RunLock(
                    required(values, "id"),
                    required(values, "owner"),
                    required(values, "desk"),
                    Long.parseLong(required(values, "process")),
                    Instant.parse(required(values, "since"))));
        } catch (NumberFormatException | DateTimeParseException e) {
            return Optional.empty();
        }
    }

    static RunLock unreadable() {
        return new RunLock("?", "?", "?", 0, Instant.EPOCH);
    }

    private static String required(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null || value.isBlank()) {
            throw new NumberFormatException("no " + name);
        }
        return value;
    }
}
