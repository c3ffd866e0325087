// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.state.StepStatus;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The state of a group of steps, derived from the states of its steps.
 *
 * @param status the most important status: failure first, then running, then cancelled or skipped, then waiting or
 *     complete
 * @param ready the number of finished steps
 * @param total the number of steps
 */
public record StepGroupState(StepStatus status, int ready, int total) {
    private static final List<StepStatus> BY_PRIORITY = List.of(
            StepStatus.FAILED,
            StepStatus.ACTING,
            StepStatus.VERIFYING,
            StepStatus.PROBING,
            StepStatus.CANCELLED,
            StepStatus.SKIPPED,
            StepStatus.WAITING,
            StepStatus.NEEDED,
            StepStatus.DONE,
            StepStatus.SATISFIED);

    public static StepGroupState of(Collection<StepStatus> steps) {
        Set<StepStatus> present = EnumSet.copyOf(steps);
        int ready = (int) steps.stream()
                .filter(status -> status.isReady() || status == StepStatus.NEEDED)
                .count();
        return new StepGroupState(
                BY_PRIORITY.stream().filter(present::contains).findFirst().orElseThrow(), ready, steps.size());
    }
}
