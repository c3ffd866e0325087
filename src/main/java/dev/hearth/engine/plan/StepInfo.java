// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The static description of a step.
 *
 * @param component the group that it is displayed in, such as {@code k3s} or {@code kube-vip}; its text key is under
 *     {@code component.*}
 * @param node the node that it works on; null if it works on the cluster or the workstation
 * @param edges its dependencies
 * @param locks the locks held from before the probe until the step ends
 * @param retryPolicy its polling and retry settings
 */
public record StepInfo(
        StepId id,
        String component,
        @Nullable String node,
        List<Edge> edges,
        Set<StepLock> locks,
        RetryPolicy retryPolicy) {

    public StepInfo {
        edges = List.copyOf(edges);
        locks = Set.copyOf(locks);
    }

    /** Returns a copy with additional dependencies. */
    public StepInfo withAdditionalEdges(List<Edge> additional) {
        return new StepInfo(
                id,
                component,
                node,
                Stream.concat(edges.stream(), additional.stream()).toList(),
                locks,
                retryPolicy);
    }

    /** Returns a copy with a measured duration as the expected one. */
    StepInfo withExpectedDuration(Duration expectedDuration) {
        return new StepInfo(
                id,
                component,
                node,
                edges,
                locks,
                new RetryPolicy(
                        retryPolicy.pollTarget(),
                        retryPolicy.interval(),
                        expectedDuration,
                        retryPolicy.timeout(),
                        retryPolicy.maxAttempts()));
    }

    /** Returns the step's weight in the progress bar: its expected duration in seconds, at least one. */
    public long weight() {
        return Math.max(1, retryPolicy.expectedDuration().toSeconds());
    }

    public Duration expectedDuration() {
        return retryPolicy.expectedDuration();
    }
}
