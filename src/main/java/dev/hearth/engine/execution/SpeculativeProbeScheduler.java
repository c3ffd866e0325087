// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.ExpectedStepOutput;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepStatus;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Probes steps before they are scheduled. This is valid only while the run has changed nothing, because only then does
 * an early probe give the same result as a later one. The first apply therefore invalidates all early results. A run
 * with nothing to do waits only for the probes and the outputs that they pass to each other, while every other run
 * keeps the plan's order.
 *
 * <p>A step is not probed until its root dependencies (those that depend on nothing, such as the SSH logins to its
 * nodes) have succeeded, so an unreachable node is tried only once. This class is confined to the coordinator thread.
 */
final class SpeculativeProbeScheduler {
    private final RunEnvironment environment;
    private final RunLimits limits;
    private final Runnable onProbeFinished;
    /** The steps that have dependencies, in plan order, each with its root dependencies. */
    private final Map<Integer, BitSet> candidates = new TreeMap<>();

    private final Map<Integer, SpeculativeProbe> started = new HashMap<>();
    private final List<SpeculativeProbe> cancelled = new ArrayList<>();
    /**
     * Predicted outputs, from local data or from earlier speculative probes. They let probes run without waiting for
     * each other.
     */
    private final Map<OutputKey<?>, ExpectedStepOutput> predictions = new ConcurrentHashMap<>();

    private boolean stopped;

    /**
     * Creates the scheduler.
     *
     * @param onProbeFinished called whenever a speculative probe finishes
     */
    SpeculativeProbeScheduler(Plan plan, RunEnvironment environment, RunLimits limits, Runnable onProbeFinished) {
        this.environment = environment;
        this.limits = limits;
        this.onProbeFinished = onProbeFinished;
        plan.steps().stream()
                .flatMap(step -> step.predictedOutputs().stream())
                .forEach(prediction -> predictions.put(prediction.key(), prediction));
        List<BitSet> rootsByOrdinal = new ArrayList<>();
        for (int ordinal = 0; ordinal < plan.size(); ordinal++) {
            BitSet roots = new BitSet();
            plan.info(ordinal).edges().stream()
                    .filter(edge -> edge.strength() != Edge.Strength.GUIDANCE)
                    .forEach(edge -> roots.or(
                            rootsByOrdinal.get(plan.ordinal(edge.dependency()).orElseThrow())));
            if (plan.predecessors(ordinal).length > 0) {
                candidates.put(ordinal, roots);
            }
            rootsByOrdinal.add(roots.isEmpty() ? singletonSet(ordinal) : roots);
        }
    }

    private static BitSet singletonSet(int ordinal) {
        BitSet singleton = new BitSet();
        singleton.set(ordinal);
        return singleton;
    }

    /** Starts probes for steps whose root dependencies have succeeded, up to the run's concurrency limit. */
    void startEligible(RunState state, StepOutputs outputs) {
        if (state.cancelMode().isPresent()
                || state.problem().isPresent()
                || state.outcome().isPresent()) {
            cancelAll();
        }
        if (stopped) {
            return;
        }
        long freeSlots = limits.maxConcurrentSteps()
                - started.values().stream().filter(SpeculativeProbe::isRunning).count();
        for (Map.Entry<Integer, BitSet> candidate : candidates.entrySet()) {
            if (freeSlots <= 0) {
                return;
            }
            int ordinal = candidate.getKey();
            SpeculativeProbe previous = started.get(ordinal);
            if (state.status(ordinal) == StepStatus.WAITING
                    && (previous == null || previous.canRetry(outputs))
                    && candidate.getValue().stream()
                            .allMatch(root -> state.status(root).isReady())) {
                started.put(
                        ordinal,
                        SpeculativeProbe.start(
                                state.plan().steps().get(ordinal),
                                outputs,
                                predictions,
                                environment,
                                state.mode(),
                                onProbeFinished));
                freeSlots--;
            }
        }
    }

    /** Returns the speculative probe of a step that is about to run, if it is still valid. */
    Optional<SpeculativeProbe> findProbe(int ordinal) {
        return Optional.ofNullable(stopped ? null : started.get(ordinal));
    }

    /** Cancels all probes, because the run is about to make a change or end. */
    void cancelAll() {
        if (!stopped) {
            stopped = true;
            started.values().forEach(SpeculativeProbe::cancel);
            cancelled.addAll(started.values());
            started.clear();
        }
    }

    /** Cancels all probes and waits for them. None is running afterwards unless it ignores interrupts. */
    void shutdown() {
        cancelAll();
        try {
            for (SpeculativeProbe speculativeProbe : cancelled) {
                speculativeProbe.join(limits.gracePeriod());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
