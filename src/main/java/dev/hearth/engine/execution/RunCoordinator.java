// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.StackTraceFingerprint;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.SchedulerCommand;
import dev.hearth.engine.state.StepScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that owns a run's state. It receives events from the steps, applies them to the state, asks the
 * scheduler what to do next, and writes the resulting entries to the journal in one batch. Only then does it notify
 * listeners, permit steps to apply and start new steps.
 */
final class RunCoordinator implements RunHandle, Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RunCoordinator.class);
    private final RunEvent.Mode mode;
    private final String operation;
    private final EventRecorder recorder;
    private final RunEnvironment environment;
    private final RunLimits limits;
    private final LinkedBlockingQueue<RunCoordinatorMessage> inbox = new LinkedBlockingQueue<>();
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile RunState state;

    // Confined to the coordinator thread.
    private final Map<Integer, StepWorker> workers = new HashMap<>();
    private final List<StepWorker> toStart = new ArrayList<>();
    private final List<JournalEntry> toRecord = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> pendingPermits = new ArrayList<>();
    private StepOutputs outputs = StepOutputs.none();
    private Instant startedAt = Instant.EPOCH;
    /** The timestamp of the message being handled and of all events that result from it. */
    private Instant eventTime = Instant.EPOCH;

    private @Nullable Long stopDeadlineNanos;

    RunCoordinator(
            Plan plan,
            RunEvent.Mode mode,
            String operation,
            EventRecorder recorder,
            RunEnvironment environment,
            RunLimits limits) {
        this.mode = mode;
        this.operation = operation;
        this.recorder = recorder;
        this.environment = environment;
        this.limits = limits;
        this.state = RunState.of(plan);
    }

    @Override
    public void cancel(RunEvent.CancelMode cancelMode) {
        inbox.add(new RunCoordinatorMessage.CancelRequest(environment.now(), cancelMode));
    }

    @Override
    public RunEvent.Outcome await() throws InterruptedException {
        finished.await();
        return state.outcome().orElse(RunEvent.Outcome.FAILED);
    }

    @Override
    public RunState state() {
        return state;
    }

    @Override
    public void run() {
        try {
            startedAt = environment.now();
            eventTime = startedAt;
            Plan plan = state.plan();
            emit(new RunEvent.RunStarted(
                    plan.fingerprint(),
                    mode,
                    plan.steps().stream().map(step -> step.info().id()).toList(),
                    operation));
            scheduleAndRecord();
            while (state.outcome().isEmpty()) {
                processInbox();
                scheduleAndRecord();
            }
        } catch (Throwable e) {
            abort(e);
        } finally {
            finished.countDown();
        }
    }

    private void processInbox() throws InterruptedException {
        RunCoordinatorMessage first = stopDeadlineNanos == null
                ? inbox.take()
                : inbox.poll(Math.max(0, stopDeadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        if (first == null) {
            failStuckSteps();
            return;
        }
        handle(first);
        List<RunCoordinatorMessage> remaining = new ArrayList<>();
        inbox.drainTo(remaining);
        remaining.forEach(this::handle);
    }

    private void handle(RunCoordinatorMessage message) {
        advanceTimeTo(message.at());
        switch (message) {
            case RunCoordinatorMessage.EventReported reported -> {
                if (workers.containsKey(reported.ordinal())) {
                    emit(reported.event());
                    if (reported.permit() != null) {
                        pendingPermits.add(reported.permit());
                    }
                } else if (reported.permit() != null) {
                    reported.permit().complete(false);
                }
            }
            case RunCoordinatorMessage.StepEnded ended -> {
                if (workers.remove(ended.ordinal()) != null) {
                    outputs = outputs.merge(ended.result().outputs());
                    emit(ended.result().event());
                }
            }
            case RunCoordinatorMessage.CancelRequest request ->
                emit(new RunEvent.CancelRequested(request.cancelMode()));
        }
    }

    /**
     * Advances the event time but never moves it backwards. Timestamps can arrive out of order, because two threads may
     * read the clock in a different order than they send their messages.
     */
    private void advanceTimeTo(Instant instant) {
        eventTime = instant.isAfter(eventTime) ? instant : eventTime;
    }

    private void emit(RunEvent event) {
        JournalEntry entry = new JournalEntry(state.seq() + 1, eventTime, event);
        state = state.apply(entry);
        toRecord.add(entry);
    }

    /**
     * Executes scheduler commands until there are none left, records the resulting events, and unblocks the steps that
     * were waiting for their event to be written to the journal.
     */
    private void scheduleAndRecord() {
        do {
            for (List<SchedulerCommand> commands = StepScheduler.next(state, limits);
                    execute(commands);
                    commands = StepScheduler.next(state, limits)) {}
            List<JournalEntry> entries = List.copyOf(toRecord);
            toRecord.clear();
            recorder.record(entries).ifPresent(problem -> emit(new RunEvent.RunProblem(problem)));
        } while (!toRecord.isEmpty());
        boolean mayApply = recorder.isJournalHealthy()
                && state.cancelMode().filter(RunEvent.CancelMode.NOW::equals).isEmpty();
        pendingPermits.forEach(permit -> permit.complete(mayApply));
        pendingPermits.clear();
        toStart.forEach(StepWorker::start);
        toStart.clear();
    }

    /** Executes the commands and returns whether the state changed. */
    private boolean execute(List<SchedulerCommand> commands) {
        boolean changed = false;
        for (SchedulerCommand command : commands) {
            changed |= execute(command);
        }
        return changed;
    }

    private boolean execute(SchedulerCommand command) {
        switch (command) {
            case SchedulerCommand.Start start -> {
                StepWorker worker = new StepWorker(start.ordinal(), environment, inbox, this::state, outputs, limits);
                workers.put(start.ordinal(), worker);
                toStart.add(worker);
                emit(new RunEvent.StepProbing(id(start.ordinal())));
            }
            case SchedulerCommand.Skip skip -> emit(new RunEvent.StepSkipped(id(skip.ordinal()), skip.rootFailure()));
            case SchedulerCommand.CancelWaiting cancel -> emit(new RunEvent.StepCancelled(id(cancel.ordinal())));
            case SchedulerCommand.Interrupt interrupt -> {
                interrupt(interrupt.ordinal());
                return false;
            }
            case SchedulerCommand.End endCommand ->
                emit(new RunEvent.RunEnded(endCommand.outcome(), Duration.between(startedAt, eventTime)));
        }
        return true;
    }

    private StepId id(int ordinal) {
        return state.plan().info(ordinal).id();
    }

    private void interrupt(int ordinal) {
        if (stopDeadlineNanos == null) {
            stopDeadlineNanos = System.nanoTime() + limits.gracePeriod().toNanos();
        }
        StepWorker worker = workers.get(ordinal);
        if (worker != null) {
            worker.stop();
        }
    }

    /** Fails the steps that did not stop in time. Their threads may keep running, but their messages are ignored. */
    private void failStuckSteps() {
        advanceTimeTo(environment.now());
        for (int ordinal : state.running()) {
            workers.remove(ordinal);
            emit(new RunEvent.StepFailed(
                    id(ordinal),
                    Problem.blocking(ProblemCode.STEP_STUCK)
                            .withArg("step", id(ordinal).value())
                            .withArg("seconds", limits.gracePeriod().toSeconds())));
        }
    }

    /**
     * Handles a bug in the coordinator itself by stopping all steps and ending the run, so that no caller waits
     * forever.
     */
    private void abort(Throwable thrown) {
        advanceTimeTo(environment.now());
        LOG.error("Aborting the run because of an internal error", thrown);
        workers.values().forEach(StepWorker::stop);
        pendingPermits.forEach(permit -> permit.complete(false));
        emit(new RunEvent.RunProblem(Problem.blocking(
                        ProblemCode.UNEXPECTED, Map.of("step", "run", "code", StackTraceFingerprint.of(thrown)))
                .withDetail(thrown.toString())));
        emit(new RunEvent.RunEnded(RunEvent.Outcome.FAILED, Duration.between(startedAt, eventTime)));
        recorder.record(List.copyOf(toRecord));
    }
}
