// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.time.Duration;

/**
 * Statistics on how long a step took in earlier runs.
 *
 * @param min the shortest duration
 * @param median the median duration
 * @param max the longest duration
 * @param runs the number of runs that applied the step, at least 1
 */
public record DurationStats(Duration min, Duration median, Duration max, int runs) {}
