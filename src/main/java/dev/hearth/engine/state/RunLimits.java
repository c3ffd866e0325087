// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import java.time.Duration;

/**
 * The resource limits of a run.
 *
 * @param maxConcurrentSteps the number of steps that may run at the same time; at least 1
 * @param gracePeriod how long an interrupted step may take to end before it is reported as stuck; in real time, even in
 *     Practice mode
 */
public record RunLimits(int maxConcurrentSteps, Duration gracePeriod) {
    public RunLimits {
        if (maxConcurrentSteps < 1 || gracePeriod.isNegative()) {
            throw new IllegalArgumentException(
                    "Invalid run limits: " + maxConcurrentSteps + " steps, grace " + gracePeriod);
        }
    }

    /** Returns limits of eight concurrent steps and a grace period of one minute. */
    public static RunLimits defaults() {
        return new RunLimits(8, Duration.ofMinutes(1));
    }
}
