// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.ProblemException;
import java.time.Duration;

/**
 * A lock that another run holds on a server.
 *
 * @param sinceHeartbeat the time since its last heartbeat, by the server's clock
 */
public record RunLockHolder(RunLock lock, Duration sinceHeartbeat) {
    /**
     * The holder sends a heartbeat every 15 s. A slow network cannot explain four missed heartbeats, so the lock then
     * counts as stale.
     */
    public static final Duration STALE_AFTER = Duration.ofSeconds(60);

    /** Parses the output of {@link RunLockCommands#acquire}. An unreadable lock counts as held. */
    static RunLockHolder parse(String node, String output) throws ProblemException {
        String firstLine = output.lines().findFirst().orElse("");
        if (!firstLine.matches("quiet=-?[0-9]{1,12}")) {
            throw ScriptOutput.unreadable(node, firstLine);
        }
        // The age is negative if the server's clock was set back.
        Duration sinceHeartbeat = Duration.ofSeconds(Math.max(0, Long.parseLong(firstLine.substring(6))));
        return new RunLockHolder(RunLock.parse(output).orElseGet(RunLock::unreadable), sinceHeartbeat);
    }

    public boolean isStale() {
        return sinceHeartbeat.compareTo(STALE_AFTER) >= 0;
    }
}
