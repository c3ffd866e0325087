// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunStateTest {
    private static final StepId A = StepId.of("a");
    private static final StepId B = StepId.of("b");
    private static final List<PlannedChange> CHANGES =
            List.of(new PlannedChange(PlannedChange.Verb.WRITE, "/etc/x", "node1"));
    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private final Plan plan = TestStep.plan(TestStep.needingApply("a"), TestStep.needingApply("b", "a"));
    private RunState state = RunState.of(plan);

    private RunState applyEvents(RunEvent... events) {
        for (RunEvent event : events) {
            state = state.apply(new JournalEntry(state.seq() + 1, START.plusSeconds(state.seq()), event));
        }
        return state;
    }

    private StepState stateOfA() {
        return state.step(A).orElseThrow();
    }

    @Test
    void tracksStepLifecycle() {
        applyEvents(new RunEvent.RunStarted(plan.fingerprint(), RunEvent.Mode.APPLY, List.of(A, B)));
        assertEquals(StepStatus.WAITING, stateOfA().status());
        applyEvents(new RunEvent.StepProbing(A));
        assertEquals(StepStatus.PROBING, stateOfA().status());
        assertEquals(Optional.of(START.plusSeconds(1)), stateOfA().startedAt());
        applyEvents(new RunEvent.StepVerifying(
                A,
                1,
                LocalizableMessage.verbatim("node1:22"),
                LocalizableMessage.verbatim("refused"),
                Duration.ofSeconds(1)));
        assertEquals(
                StepStatus.PROBING,
                stateOfA().status(),
                "waiting for the first probe result does not count as verifying");
        assertEquals(
                new StepState.Poll(
                        1,
                        LocalizableMessage.verbatim("node1:22"),
                        LocalizableMessage.verbatim("refused"),
                        Duration.ofSeconds(1)),
                stateOfA().poll());
        applyEvents(
                new RunEvent.StepActing(A, 1, LocalizableMessage.verbatim("missing"), CHANGES),
                new RunEvent.StepProgress(A, 0.5, LocalizableMessage.verbatim("half")));
        assertEquals(StepStatus.ACTING, stateOfA().status());
        assertEquals(
                new StepState.Work(1, LocalizableMessage.verbatim("missing"), CHANGES, false, ""),
                stateOfA().work());
        assertEquals(
                new StepState.Progress(0.5, LocalizableMessage.verbatim("half")),
                stateOfA().progress());
        applyEvents(new RunEvent.StepActing(A, 2, LocalizableMessage.verbatim("missing"), CHANGES));
        assertEquals(
                new StepState.Progress(0, LocalizableMessage.EMPTY),
                stateOfA().progress(),
                "progress is reset for each attempt");
        applyEvents(new RunEvent.StepVerifying(
                A, 1, LocalizableMessage.verbatim("node1:22"), LocalizableMessage.verbatim("starting"), Duration.ZERO));
        assertEquals(StepStatus.VERIFYING, stateOfA().status());
        applyEvents(new RunEvent.StepDone(
                A, StepObservation.of(LocalizableMessage.verbatim("there")), Duration.ofSeconds(9)));
        assertEquals(StepStatus.DONE, stateOfA().status());
        assertEquals("there", stateOfA().evidence().message().english());
        assertEquals(Optional.of(Duration.ofSeconds(6)), stateOfA().duration());
        assertEquals(0.5, state.progress());
        assertEquals(1, state.count(StepStatus.WAITING));
    }

    @Test
    void progressDoesNotDecreaseOnRetry() {
        applyEvents(
                new RunEvent.StepProbing(A),
                new RunEvent.StepActing(A, 1, LocalizableMessage.verbatim("x"), List.of()),
                new RunEvent.StepProgress(A, 1, LocalizableMessage.EMPTY));
        double before = state.progress();
        applyEvents(
                new RunEvent.StepActing(A, 2, LocalizableMessage.verbatim("x"), List.of()),
                new RunEvent.StepProgress(A, 0.1, LocalizableMessage.EMPTY));
        assertEquals(before, state.progress());
        assertTrue(before > 0 && before < 0.5, "a step counts fully only once it has ended: " + before);
    }

    @Test
    void ignoresEventsAfterStepEnds() {
        applyEvents(new RunEvent.StepProbing(A), new RunEvent.StepFailed(A, FakeRun.PROBLEM));
        StepState failed = stateOfA();
        applyEvents(
                new RunEvent.StepProgress(A, 1, LocalizableMessage.verbatim("late")),
                new RunEvent.StepDone(A, StepObservation.of(LocalizableMessage.verbatim("late")), Duration.ZERO),
                new RunEvent.StepCancelled(A));
        assertEquals(failed, stateOfA());
        assertEquals(Optional.of(FakeRun.PROBLEM), failed.problem());
    }

    @Test
    void ignoresStepsNotInPlan() {
        applyEvents(
                new RunEvent.RunStarted("other", RunEvent.Mode.APPLY, List.of(A, StepId.of("gone"))),
                new RunEvent.StepProbing(StepId.of("gone")));
        assertEquals(2, state.count(StepStatus.WAITING));
        assertEquals(2, state.seq());
    }

    @Test
    void newRunInSameJournalResetsState() {
        applyEvents(
                new RunEvent.StepProbing(A),
                new RunEvent.StepFailed(A, FakeRun.PROBLEM),
                new RunEvent.CancelRequested(RunEvent.CancelMode.NOW),
                new RunEvent.RunEnded(RunEvent.Outcome.FAILED, Duration.ofSeconds(1)));
        JournalEntry restart = new JournalEntry(
                1,
                START.plusSeconds(99),
                new RunEvent.RunStarted(plan.fingerprint(), RunEvent.Mode.DRY_RUN, List.of(A, B)));
        state = state.apply(restart);
        assertEquals(RunState.of(plan).apply(restart), state);
        assertEquals(Optional.empty(), state.outcome());
        assertEquals(RunEvent.Mode.DRY_RUN, state.mode());
        assertEquals(0.0, state.progress());
    }

    @Test
    void findsPendingDependencyInDryRun() {
        Plan chain = TestStep.plan(
                TestStep.satisfied("a"),
                TestStep.satisfied("b", "a"),
                TestStep.satisfied("c", "b"),
                TestStep.satisfied("d"));
        RunState dry = RunState.replay(
                chain,
                List.of(
                        new JournalEntry(1, START, new RunEvent.StepProbing(A)),
                                new JournalEntry(
                                        2,
                                        START,
                                        new RunEvent.StepWouldAct(A, LocalizableMessage.verbatim("x"), CHANGES, false)),
                        new JournalEntry(3, START, new RunEvent.StepProbing(B)),
                                new JournalEntry(
                                        4,
                                        START,
                                        new RunEvent.StepSatisfied(
                                                B, StepObservation.of(LocalizableMessage.verbatim("x"))))));
        assertEquals(
                Optional.of(A),
                dry.findPendingDependency(chain.ordinal(StepId.of("c")).orElseThrow()));
        assertEquals(
                Optional.empty(),
                dry.findPendingDependency(chain.ordinal(StepId.of("d")).orElseThrow()));
        assertEquals(
                Optional.empty(), dry.findPendingDependency(chain.ordinal(A).orElseThrow()));
    }

    @Test
    void earlierStatesAreImmutable() {
        applyEvents(new RunEvent.StepProbing(A));
        RunState old = state;
        applyEvents(
                new RunEvent.StepSatisfied(A, StepObservation.of(LocalizableMessage.verbatim("x"))),
                new RunEvent.StepProbing(B),
                new RunEvent.StepFailed(B, FakeRun.PROBLEM));
        assertEquals(StepStatus.PROBING, old.status(0));
        assertEquals(1, old.running().length);
        assertEquals(1, old.count(StepStatus.WAITING));
        assertEquals(List.of(), StepScheduler.next(old, RunLimits.defaults()));
    }
}
