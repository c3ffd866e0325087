// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.RandomPlans;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.ProbeResult;
import java.util.BitSet;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the invariants of a run on random graphs. A failure reports its seed, which reproduces it. */
class SchedulerPropertyTest {
    private static void forSeeds(int count, Consumer<Random> property) {
        for (int seed = 0; seed < count; seed++) {
            try {
                property.accept(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static Plan plan(Random random, int size) {
        return Plan.of(
                RandomPlans.infos(random, size).stream()
                        .map(info -> new TestStep(
                                info,
                                context -> ProbeResult.satisfied(LocalizableMessage.verbatim("never asked")),
                                context -> {}))
                        .toList(),
                random.nextBoolean());
    }

    private static FakeRun.TargetState randomTarget(Random random, Plan plan, int failingOutOf) {
        FakeRun.TargetState target = new FakeRun.TargetState(plan.size());
        IntStream.range(0, plan.size()).forEach(ordinal -> {
            target.done.set(ordinal, random.nextInt(5) == 0);
            target.failing.set(ordinal, failingOutOf > 0 && random.nextInt(failingOutOf) == 0);
        });
        return target;
    }

    private static Plan randomPlan(Random random) {
        return plan(random, 1 + random.nextInt(random.nextInt(8) == 0 ? 300 : 40));
    }

    @Test
    void appliesEachStepOnceAndSkipsOnlyDependentsOfFailures() {
        forSeeds(1500, random -> {
            Plan plan = randomPlan(random);
            FakeRun.TargetState target = randomTarget(random, plan, random.nextBoolean() ? 10 : 0);
            BitSet doneBefore = (BitSet) target.done.clone();
            assertConsistentEnd(
                    new FakeRun(plan, target, random, RunEvent.Mode.APPLY).run(-1, RunEvent.CancelMode.NOW, -1),
                    doneBefore);
        });
    }

    @Test
    void handlesTenThousandSteps() {
        forSeeds(2, random -> {
            Plan plan = plan(random, 10_000);
            FakeRun.TargetState target = randomTarget(random, plan, 2_000);
            BitSet doneBefore = (BitSet) target.done.clone();
            assertConsistentEnd(
                    new FakeRun(plan, target, random, RunEvent.Mode.APPLY).run(-1, RunEvent.CancelMode.NOW, -1),
                    doneBefore);
        });
    }

    private static void assertConsistentEnd(FakeRun run, BitSet doneBefore) {
        Plan plan = run.plan;
        RunState state = run.state;
        BitSet withFailedAncestor = new BitSet();
        for (int ordinal = 0; ordinal < plan.size(); ordinal++) {
            StepState step = state.step(ordinal);
            for (int predecessor : plan.predecessors(ordinal)) {
                boolean fails = withFailedAncestor.get(predecessor) || state.status(predecessor) == StepStatus.FAILED;
                withFailedAncestor.set(
                        ordinal,
                        withFailedAncestor.get(ordinal) || (plan.requiresSuccess(ordinal, predecessor) && fails));
            }
            boolean fails = run.target.failing.get(ordinal) && !doneBefore.get(ordinal);
            StepStatus expected = withFailedAncestor.get(ordinal)
                    ? StepStatus.SKIPPED
                    : fails ? StepStatus.FAILED : doneBefore.get(ordinal) ? StepStatus.SATISFIED : StepStatus.DONE;
            assertEquals(expected, step.status(), plan.info(ordinal).id().value());
            assertEquals(expected == StepStatus.DONE ? 1 : 0, run.target.applyCounts[ordinal]);
            assertEquals(expected == StepStatus.SKIPPED, step.skippedBy().isPresent());
            step.skippedBy()
                    .ifPresent(root -> assertEquals(
                            StepStatus.FAILED, state.step(root).orElseThrow().status()));
        }
        boolean failed = state.count(StepStatus.FAILED) > 0;
        assertEquals(
                failed ? RunEvent.Outcome.FAILED : RunEvent.Outcome.READY,
                state.outcome().orElseThrow());
        assertEquals(!failed, state.progress() == 1.0);
        assertEquals(state, RunState.replay(plan, run.entries));
    }

    @Test
    void resumesToSameResultAfterCancellationAtAnyEvent() {
        forSeeds(300, random -> {
            Plan plan = randomPlan(random);
            FakeRun.TargetState target = randomTarget(random, plan, 0);
            RunEvent.CancelMode cancelMode =
                    random.nextBoolean() ? RunEvent.CancelMode.NOW : RunEvent.CancelMode.FINISH_STEPS;
            FakeRun first = new FakeRun(plan, target, random, RunEvent.Mode.APPLY)
                    .run(1 + random.nextInt(4 * plan.size()), cancelMode, -1);
            boolean cancelled = first.state.count(StepStatus.CANCELLED) > 0;
            assertEquals(
                    cancelled ? RunEvent.Outcome.CANCELLED : RunEvent.Outcome.READY,
                    first.state.outcome().orElseThrow());
            assertResumes(plan, target, random);
        });
    }

    @Test
    void crashAtAnyEventLosesNoCompletedWork() {
        forSeeds(300, random -> {
            Plan plan = randomPlan(random);
            FakeRun.TargetState target = randomTarget(random, plan, 0);
            FakeRun first = new FakeRun(plan, target, random, RunEvent.Mode.APPLY)
                    .run(-1, RunEvent.CancelMode.NOW, 1 + random.nextInt(4 * plan.size()));
            assertEquals(first.state, RunState.replay(plan, first.entries));
            assertResumes(plan, target, random);
        });
    }

    private static void assertResumes(Plan plan, FakeRun.TargetState target, Random random) {
        FakeRun second = new FakeRun(plan, target, random, RunEvent.Mode.APPLY).run(-1, RunEvent.CancelMode.NOW, -1);
        assertEquals(RunEvent.Outcome.READY, second.state.outcome().orElseThrow());
        assertEquals(plan.size(), target.done.cardinality());
        assertTrue(
                IntStream.of(target.applyCounts).allMatch(applyCount -> applyCount <= 1),
                "a completed step was applied again");
        FakeRun third = new FakeRun(plan, target, random, RunEvent.Mode.APPLY).run(-1, RunEvent.CancelMode.NOW, -1);
        assertEquals(plan.size(), third.state.count(StepStatus.SATISFIED));
    }

    @Test
    void dryRunProbesEveryStepAndChangesNothing() {
        forSeeds(300, random -> {
            Plan plan = randomPlan(random);
            FakeRun.TargetState target = randomTarget(random, plan, 0);
            BitSet before = (BitSet) target.done.clone();
            FakeRun run = new FakeRun(plan, target, random, RunEvent.Mode.DRY_RUN).run(-1, RunEvent.CancelMode.NOW, -1);
            assertEquals(before, target.done);
            assertEquals(plan.size(), run.state.count(StepStatus.SATISFIED) + run.state.count(StepStatus.NEEDED));
            assertEquals(RunEvent.Outcome.READY, run.state.outcome().orElseThrow());
        });
    }

    @Test
    void everyJournalPrefixReplaysToMatchingState() {
        forSeeds(40, random -> {
            Plan plan = plan(random, 1 + random.nextInt(15));
            FakeRun run = new FakeRun(plan, randomTarget(random, plan, 8), random, RunEvent.Mode.APPLY)
                    .run(-1, RunEvent.CancelMode.NOW, -1);
            RunState state = RunState.of(plan);
            for (int length = 0; length < run.entries.size(); length++) {
                assertEquals(state, RunState.replay(plan, run.entries.subList(0, length)));
                state = state.apply(run.entries.get(length));
            }
            assertEquals(run.state, state);
        });
    }
}
