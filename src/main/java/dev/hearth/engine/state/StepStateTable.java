// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.engine.plan.Plan;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * An immutable table of all step states, with indexes that the scheduler would otherwise recompute on every event. An
 * update copies one array of references, which for 10,000 steps is 40 kB and takes a few microseconds.
 */
final class StepStateTable {
    private final Plan plan;
    private final StepPriorities priorities;
    private final StepState[] steps;
    private final Indexes indexes;
    private final Map<StepStatus, Integer> counts;
    private final long completedWeight;

    /**
     * Indexes over the step states.
     *
     * @param runnable the priority ranks (see {@link StepPriorities}) of the waiting steps whose dependencies are met
     * @param running ordinals of the running steps
     * @param toSkip ordinals of the waiting steps that depend on a failed or skipped step
     */
    private record Indexes(BitSet runnable, BitSet running, BitSet toSkip) {
        Indexes copy() {
            return new Indexes((BitSet) runnable.clone(), (BitSet) running.clone(), (BitSet) toSkip.clone());
        }
    }

    private StepStateTable(
            StepStateTable template,
            StepState[] steps,
            Indexes indexes,
            Map<StepStatus, Integer> counts,
            long completedWeight) {
        this(template.plan, template.priorities, steps, indexes, counts, completedWeight);
    }

    private StepStateTable(
            Plan plan,
            StepPriorities priorities,
            StepState[] steps,
            Indexes indexes,
            Map<StepStatus, Integer> counts,
            long completedWeight) {
        this.plan = plan;
        this.priorities = priorities;
        this.steps = steps;
        this.indexes = indexes;
        this.counts = counts;
        this.completedWeight = completedWeight;
    }

    static StepStateTable of(Plan plan) {
        return initial(plan, new StepPriorities(plan));
    }

    /** Returns a table for the same plan with all steps waiting. */
    StepStateTable reset() {
        return initial(plan, priorities);
    }

    private static StepStateTable initial(Plan plan, StepPriorities priorities) {
        StepState[] steps = Collections.nCopies(plan.size(), StepState.INITIAL).toArray(StepState[]::new);
        BitSet runnable = new BitSet();
        for (int ordinal = 0; ordinal < steps.length; ordinal++) {
            if (plan.predecessors(ordinal).length == 0) {
                runnable.set(priorities.rank(ordinal));
            }
        }
        return new StepStateTable(
                plan,
                priorities,
                steps,
                new Indexes(runnable, new BitSet(), new BitSet()),
                Map.of(StepStatus.WAITING, steps.length),
                0);
    }

    StepStateTable withState(int ordinal, StepState newState) {
        StepState oldState = steps[ordinal];
        StepState[] next = steps.clone();
        next[ordinal] = newState;
        long newCompletedWeight = completedWeight
                + priorities.weight(ordinal) * (newState.completedPermille() - oldState.completedPermille());
        if (oldState.status() == newState.status()) {
            return new StepStateTable(this, next, indexes, counts, newCompletedWeight);
        }
        Map<StepStatus, Integer> newCounts = new EnumMap<>(counts);
        newCounts.merge(oldState.status(), -1, Integer::sum);
        newCounts.merge(newState.status(), 1, Integer::sum);
        return new StepStateTable(
                this, next, updateIndexes(ordinal, newState.status(), next), newCounts, newCompletedWeight);
    }

    private Indexes updateIndexes(int ordinal, StepStatus newStatus, StepState[] next) {
        Indexes updated = indexes.copy();
        updated.runnable.clear(priorities.rank(ordinal));
        updated.toSkip.clear(ordinal);
        updated.running.set(ordinal, newStatus.isRunning());
        for (int successor : plan.successors(ordinal)) {
            if (next[successor].status() != StepStatus.WAITING) {
                continue;
            }
            if ((newStatus == StepStatus.FAILED || newStatus == StepStatus.SKIPPED)
                    && plan.requiresSuccess(successor, ordinal)) {
                updated.toSkip.set(successor);
            } else if (newStatus.isTerminal()
                    && Arrays.stream(plan.predecessors(successor))
                            .allMatch(predecessor -> unblocks(successor, predecessor, next[predecessor].status()))) {
                updated.runnable.set(priorities.rank(successor));
            }
        }
        return updated;
    }

    /** Returns whether a predecessor with this status allows its successor to start. */
    private boolean unblocks(int successor, int predecessor, StepStatus status) {
        return status.isReady()
                || status == StepStatus.NEEDED
                || (status.isTerminal() && !plan.requiresSuccess(successor, predecessor));
    }

    StepState step(int ordinal) {
        return steps[ordinal];
    }

    int size() {
        return steps.length;
    }

    int count(StepStatus status) {
        return counts.getOrDefault(status, 0);
    }

    /** Returns the first rank at or after the given one whose step is runnable, or -1 if there is none. */
    int nextRunnableRank(int fromRank) {
        return indexes.runnable.nextSetBit(fromRank);
    }

    int ordinalAt(int rank) {
        return priorities.ordinal(rank);
    }

    int[] running() {
        return indexes.running.stream().toArray();
    }

    BitSet toSkip() {
        return (BitSet) indexes.toSkip.clone();
    }

    double progress() {
        long total = priorities.totalWeight();
        return total == 0 ? 1 : (double) completedWeight / (1000.0 * total);
    }

    boolean hasSameStepStates(StepStateTable other) {
        return Arrays.equals(steps, other.steps);
    }
}
