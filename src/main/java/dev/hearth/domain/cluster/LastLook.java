// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.time.Duration;
import java.time.Instant;

/**
 * How a cluster was when Hearth last looked, in as much as is remembered of it.
 *
 * @param voting how many of its servers were up and voted
 */
public record LastLook(Instant at, Health.Level level, int voting, int servers) {
    /** @param asPlanned whether everything that was looked at was as planned */
    public static LastLook of(Instant at, Health health, boolean asPlanned) {
        return new LastLook(
                at, health.level(asPlanned), health.voting(), health.servers().servers());
    }

    /**
     * Whether it says anything that the one before does not: another state, or an age that people would read as
     * another.
     */
    public boolean isNews(LastLook before) {
        return !equals(new LastLook(at, before.level, before.voting, before.servers))
                || Duration.between(before.at, at).abs().toMinutes() > 0;
    }
}
