// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.time.Duration;
import java.time.Instant;

/**
 * The stored summary of a cluster's most recent health check.
 *
 * @param healthyMembers the number of etcd members that were up and voting
 */
public record LastHealthCheck(Instant checkedAt, ClusterHealth.Level level, int healthyMembers, int servers) {
    /**
     * Summarizes a health check.
     *
     * @param inSync whether everything that was checked matched the plan
     */
    public static LastHealthCheck of(Instant checkedAt, ClusterHealth health, boolean inSync) {
        return new LastHealthCheck(
                checkedAt,
                health.level(inSync),
                health.healthyMembers(),
                health.servers().servers());
    }

    /**
     * Returns whether the state differs from the previous check, or the time differs by at least a minute so that the
     * displayed age changes.
     */
    public boolean differsNoticeablyFrom(LastHealthCheck previous) {
        return !equals(new LastHealthCheck(checkedAt, previous.level, previous.healthyMembers, previous.servers))
                || Duration.between(previous.checkedAt, checkedAt).abs().toMinutes() > 0;
    }
}
