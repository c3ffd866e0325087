// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepLock;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides what happens next from the run state alone, so the same state yields the same commands in the same order. The
 * caller must apply the resulting events (probing, skipped, cancelled, ended) to the state before calling it again.
 */
public final class StepScheduler {
    private final Plan plan;
    private final RunState state;
    private final StepStateTable table;
    private final RunLimits limits;
    private final List<SchedulerCommand> commands = new ArrayList<>();

    private StepScheduler(RunState state, RunLimits limits) {
        this.plan = state.plan();
        this.state = state;
        this.table = state.table();
        this.limits = limits;
    }

    /**
     * Returns the next commands. The list is empty while the run only waits for running steps, and after it has ended.
     */
    public static List<SchedulerCommand> next(RunState state, RunLimits limits) {
        return state.outcome().isPresent() ? List.of() : new StepScheduler(state, limits).decide();
    }

    private List<SchedulerCommand> decide() {
        BitSet skipped = skipDependents();
        if (state.cancelMode().isPresent() || state.problem().isPresent()) {
            cancelSteps(skipped);
        } else {
            startRunnableSteps();
        }
        if (commands.isEmpty() && allEnded()) {
            commands.add(new SchedulerCommand.End(outcome()));
        }
        return commands;
    }

    /**
     * Skips the direct and transitive dependents of failed steps. One pass suffices because a step's ordinal is greater
     * than those of its dependencies.
     */
    private BitSet skipDependents() {
        BitSet toSkip = table.toSkip();
        Map<Integer, StepId> roots = new HashMap<>();
        for (int ordinal = toSkip.nextSetBit(0); ordinal >= 0; ordinal = toSkip.nextSetBit(ordinal + 1)) {
            StepId root = findRootFailure(ordinal, roots);
            roots.put(ordinal, root);
            commands.add(new SchedulerCommand.Skip(ordinal, root));
            for (int successor : plan.successors(ordinal)) {
                if (state.status(successor) == StepStatus.WAITING && plan.requiresSuccess(successor, ordinal)) {
                    toSkip.set(successor);
                }
            }
        }
        return toSkip;
    }

    /** Returns the root failure of a step. If there are several, the first dependency in plan order wins. */
    private StepId findRootFailure(int ordinal, Map<Integer, StepId> roots) {
        for (int predecessor : plan.predecessors(ordinal)) {
            if (!plan.requiresSuccess(ordinal, predecessor)) {
                continue;
            }
            StepState step = state.step(predecessor);
            if (step.status() == StepStatus.FAILED) {
                return plan.info(predecessor).id();
            }
            if (step.status() == StepStatus.SKIPPED) {
                return Objects.requireNonNull(step.rootFailure());
            }
            StepId root = roots.get(predecessor);
            if (root != null) {
                return root;
            }
        }
        throw new IllegalStateException(plan.info(ordinal).id() + " waits for nothing that failed");
    }

    private void cancelSteps(BitSet skipped) {
        if (table.count(StepStatus.WAITING) > 0) {
            for (int ordinal = 0; ordinal < table.size(); ordinal++) {
                if (state.status(ordinal) == StepStatus.WAITING && !skipped.get(ordinal)) {
                    commands.add(new SchedulerCommand.CancelWaiting(ordinal));
                }
            }
        }
        if (state.cancelMode().filter(RunEvent.CancelMode.NOW::equals).isPresent()) {
            for (int ordinal : table.running()) {
                commands.add(new SchedulerCommand.Interrupt(ordinal));
            }
        }
    }

    private void startRunnableSteps() {
        int[] running = table.running();
        Set<StepLock> held = new HashSet<>();
        for (int ordinal : running) {
            held.addAll(plan.info(ordinal).locks());
        }
        int freeSlots = limits.maxConcurrentSteps() - running.length;
        for (int rank = table.nextRunnableRank(0);
                rank >= 0 && freeSlots > 0;
                rank = table.nextRunnableRank(rank + 1)) {
            int ordinal = table.ordinalAt(rank);
            Set<StepLock> required = plan.info(ordinal).locks();
            if (Collections.disjoint(held, required)) {
                held.addAll(required);
                commands.add(new SchedulerCommand.Start(ordinal));
                freeSlots--;
            }
        }
    }

    private boolean allEnded() {
        return table.count(StepStatus.WAITING) == 0 && table.running().length == 0;
    }

    private RunEvent.Outcome outcome() {
        if (table.count(StepStatus.FAILED) > 0 || state.problem().isPresent()) {
            return RunEvent.Outcome.FAILED;
        }
        return table.count(StepStatus.CANCELLED) > 0 ? RunEvent.Outcome.CANCELLED : RunEvent.Outcome.READY;
    }
}
