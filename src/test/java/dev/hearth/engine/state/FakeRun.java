// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepLock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A single-threaded run that executes the scheduler's commands, advances a randomly chosen running step against a fake
 * target, and checks the invariants at every event.
 */
final class FakeRun {
    static final Problem PROBLEM =
            Problem.blocking(ProblemCode.COMMAND_FAILED, Map.of("host", "h", "command", "c", "code", "1"));

    /** The state of the fake system that the steps change. It is kept from one run to the next. */
    static final class TargetState {
        final BitSet done = new BitSet();
        final BitSet failing = new BitSet();
        final int[] applyCounts;

        TargetState(int size) {
            applyCounts = new int[size];
        }
    }

    final Plan plan;
    final TargetState target;
    final List<JournalEntry> entries = new ArrayList<>();
    RunState state;
    private final Random random;
    private final RunLimits limits;
    private final RunEvent.Mode mode;
    private final BitSet interrupted = new BitSet();
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private double progress;

    FakeRun(Plan plan, TargetState target, Random random, RunEvent.Mode mode) {
        this.plan = plan;
        this.target = target;
        this.random = random;
        this.mode = mode;
        this.limits = new RunLimits(1 + random.nextInt(12), Duration.ofSeconds(1));
        this.state = RunState.of(plan);
    }

    /**
     * Runs until the end.
     *
     * @param cancelAt the number of events after which to cancel; -1 for never
     * @param killAt the number of events after which everything except the target state and the entries is lost; -1 for
     *     never
     */
    FakeRun run(int cancelAt, RunEvent.CancelMode cancelMode, int killAt) {
        emit(new RunEvent.RunStarted(
                plan.fingerprint(),
                mode,
                plan.steps().stream().map(step -> step.info().id()).toList()));
        while (state.outcome().isEmpty()) {
            if (killAt >= 0 && entries.size() >= killAt) {
                return this;
            }
            if (cancelAt >= 0
                    && entries.size() >= cancelAt
                    && state.cancelMode().isEmpty()) {
                emit(new RunEvent.CancelRequested(cancelMode));
            }
            List<SchedulerCommand> commands = StepScheduler.next(state, limits);
            if (plan.size() < 1000) {
                assertEquals(commands, StepScheduler.next(state, limits), "the same state yields the same commands");
            }
            commands.forEach(this::execute);
            if (state.outcome().isEmpty() && state.running().length > 0) {
                int[] running = state.running();
                advance(running[random.nextInt(running.length)]);
            } else {
                assertTrue(
                        !commands.isEmpty(),
                        "no step is running and the scheduler has no commands, but the run has not ended");
            }
        }
        assertEquals(List.of(), StepScheduler.next(state, limits));
        return this;
    }

    private void execute(SchedulerCommand command) {
        switch (command) {
            case SchedulerCommand.Start start -> start(start.ordinal());
            case SchedulerCommand.Skip skip -> emit(new RunEvent.StepSkipped(id(skip.ordinal()), skip.rootFailure()));
            case SchedulerCommand.CancelWaiting cancel -> emit(new RunEvent.StepCancelled(id(cancel.ordinal())));
            case SchedulerCommand.Interrupt interrupt -> interrupted.set(interrupt.ordinal());
            case SchedulerCommand.End end ->
                emit(new RunEvent.RunEnded(end.outcome(), Duration.ofSeconds(entries.size())));
        }
    }

    private void start(int ordinal) {
        assertEquals(StepStatus.WAITING, state.status(ordinal));
        assertTrue(state.cancelMode().isEmpty(), "no step starts after cancellation");
        for (int predecessor : plan.predecessors(ordinal)) {
            StepStatus status = state.status(predecessor);
            assertTrue(
                    status.isReady()
                            || (!plan.requiresSuccess(ordinal, predecessor) && status.isTerminal())
                            || (mode == RunEvent.Mode.DRY_RUN && status == StepStatus.NEEDED),
                    id(ordinal) + " started while " + id(predecessor) + " is " + status);
        }
        Set<StepLock> held = new HashSet<>();
        for (int running : state.running()) {
            held.addAll(plan.info(running).locks());
        }
        for (StepLock lock : plan.info(ordinal).locks()) {
            assertTrue(!held.contains(lock), id(ordinal) + " started while another step holds " + lock);
        }
        emit(new RunEvent.StepProbing(id(ordinal)));
        assertTrue(state.running().length <= limits.maxConcurrentSteps());
    }

    private void advance(int ordinal) {
        if (interrupted.get(ordinal) && random.nextBoolean()) {
            emit(new RunEvent.StepCancelled(id(ordinal)));
            return;
        }
        switch (state.status(ordinal)) {
            case PROBING -> finishProbe(ordinal);
            case ACTING -> {
                if (random.nextInt(4) == 0) {
                    emit(new RunEvent.StepProgress(
                            id(ordinal), random.nextDouble(), LocalizableMessage.verbatim("some")));
                } else if (target.failing.get(ordinal)) {
                    emit(new RunEvent.StepFailed(id(ordinal), PROBLEM));
                } else {
                    target.applyCounts[ordinal]++;
                    target.done.set(ordinal);
                    emit(new RunEvent.StepVerifying(
                            id(ordinal),
                            1,
                            LocalizableMessage.verbatim("world"),
                            LocalizableMessage.verbatim("not yet"),
                            Duration.ofSeconds(random.nextInt(100))));
                }
            }
            case VERIFYING ->
                emit(new RunEvent.StepDone(
                        id(ordinal), StepObservation.of(LocalizableMessage.verbatim("there")), Duration.ofSeconds(1)));
            default -> throw new AssertionError("Step is not running, status: " + state.status(ordinal));
        }
    }

    private void finishProbe(int ordinal) {
        if (target.done.get(ordinal)) {
            emit(new RunEvent.StepSatisfied(id(ordinal), StepObservation.of(LocalizableMessage.verbatim("there"))));
        } else if (mode == RunEvent.Mode.APPLY) {
            emit(new RunEvent.StepActing(id(ordinal), 1, LocalizableMessage.verbatim("missing"), List.of()));
        } else if (random.nextBoolean()) {
            emit(new RunEvent.StepWouldAct(id(ordinal), LocalizableMessage.verbatim("missing"), List.of(), false));
        } else {
            emit(new RunEvent.StepUnknown(id(ordinal), "something", List.of()));
        }
    }

    private void emit(RunEvent event) {
        now = now.plusMillis(random.nextInt(2000));
        JournalEntry entry = new JournalEntry(entries.size() + 1, now, event);
        entries.add(entry);
        state = state.apply(entry);
        assertTrue(
                state.progress() >= progress && state.progress() <= 1,
                "progress went from " + progress + " to " + state.progress());
        progress = state.progress();
    }

    private StepId id(int ordinal) {
        return plan.info(ordinal).id();
    }
}
