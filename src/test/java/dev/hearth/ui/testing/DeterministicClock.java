// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A clock that stands still except during a run. When all running steps are asleep, it advances to the earliest wake-up
 * time and wakes only that step. Every run therefore produces the same events regardless of thread scheduling, and
 * takes only its computation time.
 */
public final class DeterministicClock implements EngineClock {
    private static final RunLimits LIMITS = RunLimits.defaults();
    private static final Duration DRY_RUN_INTERVAL = Duration.ofSeconds(30);

    private final Map<String, Instant> sleepers = new TreeMap<>();
    private Instant now = UiSamples.NOW;
    private @Nullable RunState state;
    private @Nullable Thread coordinator;
    private @Nullable String runningStep;
    private String pauseStep = "";
    private int pauseAfterSleeps;
    private boolean paused;

    @Override
    public synchronized Instant now() {
        return now;
    }

    /**
     * Sleeps in simulated time. A thread that does not belong to a step of the run sleeps briefly in real time instead,
     * and the clock does not advance.
     */
    @Override
    @SuppressWarnings("WaitNotInLoop") // An early wakeup only shortens the brief real-time sleep.
    public synchronized void sleep(Duration duration) throws InterruptedException {
        String threadName = Thread.currentThread().getName();
        if (state == null
                || state.plan()
                        .ordinal(StepId.of(threadName.contains("/") ? threadName : "no/step"))
                        .isEmpty()) {
            wait(Math.clamp(duration.toMillis() / 20, 1, 50));
            return;
        }
        sleepers.put(threadName, now.plus(duration));
        if (threadName.equals(pauseStep) && pauseAfterSleeps-- == 0) {
            paused = true;
        }
        wakeNext();
        try {
            while (!threadName.equals(runningStep)) {
                wait();
            }
        } finally {
            sleepers.remove(threadName);
            runningStep = threadName.equals(runningStep) ? null : runningStep;
        }
    }

    /** Called when a run of this plan starts. */
    synchronized void onRunStarted(Plan plan) {
        state = RunState.of(plan);
        runningStep = null;
    }

    /**
     * Advances the clock by half a minute and then freezes it for the dry run, whose duration would otherwise depend on
     * a race between the steps and the thread that probes them ahead of their turn.
     */
    synchronized void onDryRunStarted() {
        now = now.plus(DRY_RUN_INTERVAL);
        state = null;
        runningStep = null;
    }

    /** Called on the engine's coordinator thread. */
    synchronized void onEntry(JournalEntry entry) {
        coordinator = Thread.currentThread();
        if (state != null) {
            state = state.apply(entry);
        }
        wakeNext();
    }

    /** Pauses the clock once this step has slept the given number of times. */
    public synchronized void pauseIn(String step, int sleeps) {
        pauseStep = step;
        pauseAfterSleeps = sleeps;
    }

    /** Lets the clock advance again. */
    public synchronized void resume() {
        paused = false;
        pauseStep = "";
        wakeNext();
    }

    /** Returns whether the clock is paused and all earlier events have been delivered. */
    public synchronized boolean isPausedAndIdle() {
        return paused && allStepsSleeping() && coordinator != null && coordinator.getState() == Thread.State.WAITING;
    }

    private boolean allStepsSleeping() {
        RunState run = state;
        return run != null
                && runningStep == null
                && StepScheduler.next(run, LIMITS).isEmpty()
                && Arrays.stream(run.running())
                        .allMatch(step ->
                                sleepers.containsKey(run.plan().info(step).id().value()));
    }

    private void wakeNext() {
        if (!paused && allStepsSleeping()) {
            sleepers.entrySet().stream()
                    .min(Comparator.comparing(Map.Entry<String, Instant>::getValue)
                            .thenComparing(Map.Entry::getKey))
                    .ifPresent(next -> {
                        now = next.getValue().isAfter(now) ? next.getValue() : now;
                        runningStep = next.getKey();
                        sleepers.remove(next.getKey());
                        notifyAll();
                    });
        }
    }
}
