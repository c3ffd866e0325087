// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.plan.StepLock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepSchedulerTest {
    private static final StepLock JOIN = StepLock.CLUSTER_MEMBERSHIP;

    private static TestStep step(String id, int seconds, String... dependencies) {
        return TestStep.satisfied(id, dependencies)
                .withRetryPolicy(new RetryPolicy(
                        LocalizableMessage.verbatim("x"),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(seconds),
                        Duration.ofSeconds(60),
                        1));
    }

    private static RunState stateAfter(Plan plan, RunEvent... events) {
        RunState state = RunState.of(plan);
        long seq = 0;
        for (RunEvent event : events) {
            state = state.apply(new JournalEntry(++seq, Instant.EPOCH.plusSeconds(seq), event));
        }
        return state;
    }

    /**
     * Returns the commands in short form: {@code +a} starts a, {@code -b<a} skips b because of a, {@code xb} cancels b,
     * and {@code !a} interrupts a.
     */
    private static String nextCommands(RunState state, int maxSteps) {
        return StepScheduler.next(state, new RunLimits(maxSteps, Duration.ZERO)).stream()
                .map(command -> switch (command) {
                    case SchedulerCommand.Start c -> "+" + id(state, c.ordinal());
                    case SchedulerCommand.Skip c -> "-" + id(state, c.ordinal()) + "<" + c.rootFailure();
                    case SchedulerCommand.CancelWaiting c -> "x" + id(state, c.ordinal());
                    case SchedulerCommand.Interrupt c -> "!" + id(state, c.ordinal());
                    case SchedulerCommand.End c -> c.outcome().name();
                })
                .collect(Collectors.joining(" "));
    }

    private static String id(RunState state, int ordinal) {
        return state.plan().info(ordinal).id().value();
    }

    private static RunEvent probing(String id) {
        return new RunEvent.StepProbing(StepId.of(id));
    }

    private static RunEvent satisfied(String id) {
        return new RunEvent.StepSatisfied(StepId.of(id), StepObservation.of(LocalizableMessage.verbatim("x")));
    }

    private static RunEvent failed(String id) {
        return new RunEvent.StepFailed(StepId.of(id), FakeRun.PROBLEM);
    }

    private static RunEvent cancel(RunEvent.CancelMode cancelMode) {
        return new RunEvent.CancelRequested(cancelMode);
    }

    @Test
    void startsStepsWithLongestRemainingPathFirst() {
        Plan plan = TestStep.plan(step("short", 1), step("long", 10), step("root", 1), step("far", 30, "root"));
        assertEquals("+root +long +short", nextCommands(stateAfter(plan), 8));
        assertEquals("+root +long", nextCommands(stateAfter(plan), 2));
        assertEquals("+long +short", nextCommands(stateAfter(plan, probing("root")), 8));
        assertEquals("+far +long +short", nextCommands(stateAfter(plan, probing("root"), satisfied("root")), 8));
    }

    @Test
    void breaksTiesByPlanOrder() {
        assertEquals("+a +b +c", nextCommands(stateAfter(TestStep.plan(step("a", 5), step("b", 5), step("c", 5))), 8));
    }

    @Test
    void grantsLockToOneStepAtATime() {
        Plan plan = TestStep.plan(
                step("join2", 9).withLocks(JOIN),
                step("join3", 8).withLocks(JOIN, StepLock.node("n3")),
                step("look3", 7).withLocks(StepLock.node("n3")),
                step("free", 1));
        assertEquals("+join2 +look3 +free", nextCommands(stateAfter(plan), 8));
        assertEquals("", nextCommands(stateAfter(plan, probing("join2"), probing("look3"), probing("free")), 8));
        assertEquals(
                "",
                nextCommands(
                        stateAfter(plan, probing("join2"), probing("look3"), probing("free"), satisfied("join2")), 8));
        assertEquals(
                "+join3",
                nextCommands(
                        stateAfter(
                                plan,
                                probing("join2"),
                                probing("look3"),
                                probing("free"),
                                satisfied("join2"),
                                satisfied("look3")),
                        8));
    }

    @Test
    void skipsDependentsOfFailureWithRootCause() {
        Plan plan = TestStep.plan(
                step("a", 1),
                step("b", 1, "a"),
                step("c", 1, "b"),
                step("d", 1),
                step("e", 1, "c", "d"),
                step("f", 1, "d"));
        assertEquals("-b<a -c<a -e<a +d", nextCommands(stateAfter(plan, probing("a"), failed("a")), 8));
        assertEquals("-b<a -c<a -e<a", nextCommands(stateAfter(plan, probing("a"), probing("d"), failed("a")), 8));
    }

    @Test
    void picksFirstFailureInPlanOrderAsRootCause() {
        Plan plan = TestStep.plan(step("a", 1), step("b", 1), step("c", 1, "a", "b"), step("d", 1, "c"));
        assertEquals(
                "-c<a -d<a", nextCommands(stateAfter(plan, probing("a"), probing("b"), failed("b"), failed("a")), 8));
    }

    @Test
    void enforcesRecommendedEdgesOnlyWhenEnabled() {
        StepInfo recommended = new StepInfo(
                StepId.of("b"),
                "test",
                null,
                List.of(Edge.recommended(StepId.of("a"), "x")),
                Set.of(),
                TestStep.defaultRetryPolicy());
        List<TestStep> steps = List.of(
                step("a", 5),
                new TestStep(
                        recommended,
                        context -> {
                            throw new AssertionError("the scheduler must not run the step");
                        },
                        context -> {}));
        assertEquals("+a", nextCommands(stateAfter(Plan.of(steps, true)), 8));
        assertEquals("+a +b", nextCommands(stateAfter(Plan.of(steps, false)), 8));
        assertEquals("-b<a", nextCommands(stateAfter(Plan.of(steps, true), probing("a"), failed("a")), 8));
        assertEquals("+b", nextCommands(stateAfter(Plan.of(steps, false), probing("a"), failed("a")), 8));
    }

    @Test
    void startsNothingAfterCancellation() {
        Plan plan = TestStep.plan(step("a", 1), step("b", 1), step("c", 1, "a"));
        assertEquals(
                "xb xc", nextCommands(stateAfter(plan, probing("a"), cancel(RunEvent.CancelMode.FINISH_STEPS)), 8));
        assertEquals("xb xc !a", nextCommands(stateAfter(plan, probing("a"), cancel(RunEvent.CancelMode.NOW)), 8));
        assertEquals(
                "xb xc !a",
                nextCommands(
                        stateAfter(
                                plan,
                                probing("a"),
                                cancel(RunEvent.CancelMode.NOW),
                                cancel(RunEvent.CancelMode.FINISH_STEPS)),
                        8));
        assertEquals(
                "-c<a xb",
                nextCommands(stateAfter(plan, probing("a"), failed("a"), cancel(RunEvent.CancelMode.NOW)), 8));
    }

    @Test
    void problemOutsideAnyStepStopsSchedulingLikeCancellation() {
        Plan plan = TestStep.plan(step("a", 1), step("b", 1));
        assertEquals("xb", nextCommands(stateAfter(plan, probing("a"), new RunEvent.RunProblem(FakeRun.PROBLEM)), 8));
        assertEquals(
                "FAILED",
                nextCommands(
                        stateAfter(
                                plan,
                                probing("a"),
                                probing("b"),
                                new RunEvent.RunProblem(FakeRun.PROBLEM),
                                satisfied("a"),
                                satisfied("b")),
                        8));
    }

    @Test
    void endsRunOnceAfterAllStepsEnd() {
        Plan plan = TestStep.plan(step("a", 1), step("b", 1));
        assertEquals(
                "READY", nextCommands(stateAfter(plan, probing("a"), satisfied("a"), probing("b"), satisfied("b")), 8));
        assertEquals(
                "FAILED", nextCommands(stateAfter(plan, probing("a"), satisfied("a"), probing("b"), failed("b")), 8));
        Stream<RunEvent> cancelled = Stream.of(
                probing("a"),
                satisfied("a"),
                cancel(RunEvent.CancelMode.NOW),
                new RunEvent.StepCancelled(StepId.of("b")));
        assertEquals("CANCELLED", nextCommands(stateAfter(plan, cancelled.toArray(RunEvent[]::new)), 8));
        assertEquals("READY", nextCommands(stateAfter(TestStep.plan()), 8));
        assertEquals(
                "",
                nextCommands(
                        stateAfter(TestStep.plan(), new RunEvent.RunEnded(RunEvent.Outcome.READY, Duration.ZERO)), 8));
    }
}
