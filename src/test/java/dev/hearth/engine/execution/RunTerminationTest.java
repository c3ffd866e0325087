// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Covers runs that end because of cancellation, a stuck step or a journal failure. */
@Timeout(120)
class RunTerminationTest {
    private final CountDownLatch applyStarted = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);
    private final CountDownLatch cancelReceived = new CountDownLatch(1);
    private final AtomicBoolean done = new AtomicBoolean();
    private final InMemoryJournal journal = new InMemoryJournal();
    private final List<JournalEntry> received = new CopyOnWriteArrayList<>();

    private RunHandle start(Plan plan, Journal runJournal, Duration grace) {
        return new Engine(new VirtualTimeClock(), new RunLimits(4, grace))
                .start(plan, RunEvent.Mode.APPLY, runJournal, this::onEntry, line -> {});
    }

    private void onEntry(JournalEntry entry) {
        received.add(entry);
        if (entry.event() instanceof RunEvent.CancelRequested) {
            cancelReceived.countDown();
        }
    }

    private TestStep blockingStep(TestStep.ApplyFunction applyFunction) {
        return TestStep.of(
                "a",
                context -> done.get()
                        ? ProbeResult.satisfied(LocalizableMessage.verbatim("there"))
                        : ProbeResult.needed(LocalizableMessage.verbatim("missing")),
                context -> {
                    applyStarted.countDown();
                    applyFunction.apply(context);
                });
    }

    private static StepStatus status(RunHandle run, String id) {
        return run.state().step(StepId.of(id)).orElseThrow().status();
    }

    @Test
    void gracefulCancelFinishesRunningStepsOnly() throws Exception {
        RunHandle run = start(
                TestStep.plan(
                        blockingStep(context -> {
                            release.await();
                            done.set(true);
                        }),
                        TestStep.satisfied("b", "a"),
                        TestStep.satisfied("c", "b")),
                journal,
                Duration.ofMinutes(1));
        applyStarted.await();
        run.cancel(RunEvent.CancelMode.FINISH_STEPS);
        cancelReceived.await();
        release.countDown();
        assertEquals(RunEvent.Outcome.CANCELLED, run.await());
        assertEquals(
                List.of(StepStatus.DONE, StepStatus.CANCELLED, StepStatus.CANCELLED),
                List.of(status(run, "a"), status(run, "b"), status(run, "c")));
        assertEquals(run.state(), RunState.replay(run.state().plan(), journal.read()));
    }

    @Test
    void immediateCancelInterruptsApply() throws Exception {
        AtomicBoolean cleanedUp = new AtomicBoolean();
        RunHandle run = start(
                TestStep.plan(
                        blockingStep(context -> {
                            try {
                                release.await();
                            } finally {
                                cleanedUp.set(true);
                            }
                        }),
                        TestStep.satisfied("b", "a")),
                journal,
                Duration.ofMinutes(1));
        applyStarted.await();
        run.cancel(RunEvent.CancelMode.FINISH_STEPS);
        run.cancel(RunEvent.CancelMode.NOW);
        assertEquals(RunEvent.Outcome.CANCELLED, run.await());
        assertEquals(StepStatus.CANCELLED, status(run, "a"));
        assertEquals(StepStatus.CANCELLED, status(run, "b"));
        assertTrue(cleanedUp.get(), "the engine waits until the step has cleaned up");
    }

    @Test
    void reportsCancelledRegardlessOfHowStepHandlesInterrupt() throws Exception {
        for (TestStep.ApplyFunction reaction : List.<TestStep.ApplyFunction>of(
                context -> {
                    throw EngineTest.TestProblems.permanentFailure();
                },
                context -> {
                    throw EngineTest.TestProblems.transientProblem().asException();
                },
                context -> {
                    throw new IllegalStateException("closed by interrupt");
                },
                context -> {})) {
            CountDownLatch entered = new CountDownLatch(1);
            AtomicInteger probeCount = new AtomicInteger();
            RunHandle run = start(
                    TestStep.plan(TestStep.of(
                            "a",
                            context -> ProbeResult.needed(
                                    LocalizableMessage.verbatim("look " + probeCount.incrementAndGet())),
                            context -> {
                                entered.countDown();
                                try {
                                    release.await();
                                } catch (InterruptedException e) {
                                    reaction.apply(context);
                                }
                            })),
                    new InMemoryJournal(),
                    Duration.ofMinutes(1));
            entered.await();
            run.cancel(RunEvent.CancelMode.NOW);
            assertEquals(RunEvent.Outcome.CANCELLED, run.await());
            assertEquals(StepStatus.CANCELLED, status(run, "a"));
            assertEquals(1, probeCount.get(), "a cancelled step is not probed again");
        }
    }

    @Test
    void reportsStuckStepAndIgnoresItsLaterEvents() throws Exception {
        CountDownLatch stepFinished = new CountDownLatch(1);
        RunHandle run = start(
                TestStep.plan(blockingStep(context -> {
                    boolean released = false;
                    while (!released) {
                        try {
                            release.await();
                            released = true;
                        } catch (InterruptedException e) {
                            // Deliberately ignores the interrupt.
                        }
                    }
                    context.reportProgress(1, LocalizableMessage.verbatim("late"));
                    stepFinished.countDown();
                })),
                journal,
                Duration.ofMillis(30));
        applyStarted.await();
        run.cancel(RunEvent.CancelMode.NOW);
        assertEquals(RunEvent.Outcome.FAILED, run.await());
        assertEquals(
                ProblemCode.STEP_STUCK,
                run.state()
                        .step(StepId.of("a"))
                        .orElseThrow()
                        .problem()
                        .orElseThrow()
                        .code());
        int eventCount = received.size();
        release.countDown();
        stepFinished.await();
        assertEquals(eventCount, received.size());
    }

    @Test
    void failsWhenStepIsInterruptedWithoutCancellation() throws Exception {
        RunHandle run = start(
                TestStep.plan(blockingStep(context -> {
                    throw new InterruptedException("interrupt that the engine did not request");
                })),
                journal,
                Duration.ofMinutes(1));
        assertEquals(RunEvent.Outcome.FAILED, run.await());
        assertEquals(
                ProblemCode.UNEXPECTED,
                run.state()
                        .step(StepId.of("a"))
                        .orElseThrow()
                        .problem()
                        .orElseThrow()
                        .code());
    }

    /** Simulates a full disk at each journal entry in turn. */
    @Test
    void neverAppliesChangeThatCannotBeJournaled() throws Exception {
        for (int failAt = 1; failAt <= 9; failAt++) {
            AtomicInteger applyCount = new AtomicInteger();
            received.clear();
            CapacityLimitedJournal full = new CapacityLimitedJournal(failAt - 1);
            RunHandle run = start(
                    TestStep.plan(
                            countingStep("a", applyCount),
                            countingStep("b", applyCount, "a"),
                            countingStep("c", applyCount, "b")),
                    full,
                    Duration.ofMinutes(1));
            assertEquals(RunEvent.Outcome.FAILED, run.await());
            assertEquals(
                    ProblemCode.JOURNAL_UNWRITABLE,
                    run.state().problem().orElseThrow().code());
            long recorded = full.stored.stream()
                    .filter(entry -> entry.event() instanceof RunEvent.StepActing)
                    .count();
            assertEquals(
                    recorded,
                    applyCount.get(),
                    "every apply must be journaled before it starts; the journal fails at entry " + failAt);
            assertEquals(
                    1,
                    received.stream()
                            .filter(entry -> entry.event() instanceof RunEvent.RunProblem)
                            .count());
            assertTrue(received.getLast().event() instanceof RunEvent.RunEnded);
            assertEquals(run.state(), RunState.replay(run.state().plan(), received));
        }
    }

    @Test
    void reportsOutcomeWhenFinalJournalWriteFails() throws Exception {
        RunHandle run = start(
                TestStep.plan(countingStep("a", new AtomicInteger())),
                new CapacityLimitedJournal(3),
                Duration.ofMinutes(1));
        assertEquals(RunEvent.Outcome.READY, run.await());
        assertEquals(
                ProblemCode.JOURNAL_UNWRITABLE,
                run.state().problem().orElseThrow().code());
    }

    @Test
    void stopsRunWhenJournalThrowsUnexpectedly() throws Exception {
        RunHandle run = start(
                TestStep.plan(TestStep.needingApply("a")),
                new Journal() {
                    @Override
                    public void append(List<JournalEntry> entries) {
                        throw new OutOfMemoryError("simulated");
                    }

                    @Override
                    public List<JournalEntry> read() {
                        return List.of();
                    }
                },
                Duration.ofMinutes(1));
        assertEquals(RunEvent.Outcome.FAILED, run.await());
        assertEquals(ProblemCode.UNEXPECTED, run.state().problem().orElseThrow().code());
        assertEquals(StepStatus.CANCELLED, status(run, "a"));
    }

    private static TestStep countingStep(String id, AtomicInteger applyCount, String... after) {
        AtomicBoolean applied = new AtomicBoolean();
        return new TestStep(
                TestStep.info(id, after),
                context -> applied.get()
                        ? ProbeResult.satisfied(LocalizableMessage.verbatim("x"))
                        : ProbeResult.needed(LocalizableMessage.verbatim("x")),
                context -> {
                    applyCount.incrementAndGet();
                    applied.set(true);
                });
    }

    /** A journal that fails once it would exceed a given number of entries. */
    private static final class CapacityLimitedJournal implements Journal {
        private final int capacity;
        final List<JournalEntry> stored = new CopyOnWriteArrayList<>();

        CapacityLimitedJournal(int capacity) {
            this.capacity = capacity;
        }

        @Override
        public void append(List<JournalEntry> entries) throws ProblemException {
            if (stored.size() + entries.size() > capacity) {
                throw Problem.blocking(ProblemCode.JOURNAL_UNWRITABLE, Map.of("path", "simulated"))
                        .withDetail("No space left on device")
                        .asException();
            }
            stored.addAll(entries);
        }

        @Override
        public List<JournalEntry> read() {
            return List.copyOf(stored);
        }
    }
}
