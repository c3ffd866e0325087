// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.problem.Problem;
import java.time.Duration;
import java.util.Optional;

/**
 * Measures how long consecutive attempts have been failing with transient problems. A brief loss of connection, such as
 * a VIP failover, is not worth reporting. One that lasts stalls the step.
 */
final class FailureStreak {

    /** Shorter than the 20 s that SSH keep-alives need to detect a dead peer, so that this is reported at once. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(15);

    private final EngineClock clock;
    private Duration startedAt = Duration.ZERO;
    private boolean failing;

    FailureStreak(EngineClock clock) {
        this.clock = clock;
    }

    /** Call before each attempt. The time that an attempt hangs before it fails counts toward the streak. */
    void beginAttempt() {
        if (!failing) {
            startedAt = clock.elapsed();
        }
    }

    void recordSuccess() {
        failing = false;
    }

    /** Returns the problem if the streak has outlasted the grace period. */
    Optional<Problem> recordFailure(Problem problem) {
        failing = true;
        return clock.elapsed().minus(startedAt).compareTo(GRACE_PERIOD) < 0 ? Optional.empty() : Optional.of(problem);
    }
}
