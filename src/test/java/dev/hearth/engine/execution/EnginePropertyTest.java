// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.RandomPlans;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the real engine on random graphs, stops it at arbitrary events in every possible way, and resumes it. A failure
 * reports its seed.
 */
@Timeout(300)
class EnginePropertyTest {
    private static final int SEEDS = 150;

    /** A randomly generated test case. */
    private static final class Scenario {
        final Random random;
        final List<StepInfo> infos;
        final FakeTargetSystem environment;
        final Plan plan;
        final RunLimits limits;

        Scenario(int seed, int size) {
            random = new Random(seed);
            infos = RandomPlans.infos(random, size > 0 ? size : 1 + random.nextInt(40));
            environment = new FakeTargetSystem(random, infos);
            plan = environment.plan(infos, random.nextBoolean());
            limits = new RunLimits(1 + random.nextInt(8), Duration.ofMinutes(2));
        }

        RunState runAndAssertSuccess() throws Exception {
            InMemoryJournal journal = new InMemoryJournal();
            RunHandle run = new Engine(new VirtualTimeClock(), limits)
                    .start(plan, RunEvent.Mode.APPLY, journal, entry -> {}, line -> {});
            assertEquals(RunEvent.Outcome.READY, run.await());
            assertTrue(environment.allDone(infos));
            assertTrue(environment.noStepCompletedTwice());
            assertEquals(List.of(), List.copyOf(environment.violations));
            assertEquals(run.state(), RunState.replay(plan, journal.read()));
            return run.state();
        }
    }

    private interface ScenarioCheck {
        void check(Scenario scenario) throws Exception;
    }

    private static void forSeeds(int count, int size, ScenarioCheck property) {
        for (int seed = 0; seed < count; seed++) {
            try {
                property.check(new Scenario(seed, size));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    @Test
    void everyRunReachesDesiredState() {
        forSeeds(SEEDS, 0, scenario -> {
            scenario.runAndAssertSuccess();
            assertEquals(
                    scenario.infos.size(),
                    scenario.runAndAssertSuccess().count(StepStatus.SATISFIED),
                    "the second run finds every step satisfied");
        });
    }

    @Test
    void handlesTwoThousandSteps() {
        forSeeds(1, 2_000, Scenario::runAndAssertSuccess);
    }

    @Test
    void resumesAfterCancellationAtAnyEvent() {
        forSeeds(SEEDS, 0, scenario -> {
            int cancelAt = 1 + scenario.random.nextInt(4 * scenario.infos.size());
            RunEvent.CancelMode cancelMode =
                    scenario.random.nextBoolean() ? RunEvent.CancelMode.NOW : RunEvent.CancelMode.FINISH_STEPS;
            AtomicReference<RunHandle> handle = new AtomicReference<>();
            AtomicInteger eventCount = new AtomicInteger();
            InMemoryJournal journal = new InMemoryJournal();
            java.util.concurrent.CountDownLatch handleSet = new java.util.concurrent.CountDownLatch(1);
            handle.set(new Engine(new VirtualTimeClock(), scenario.limits)
                    .start(
                            scenario.plan,
                            RunEvent.Mode.APPLY,
                            journal,
                            entry -> {
                                if (eventCount.incrementAndGet() == cancelAt) {
                                    try {
                                        handleSet.await();
                                    } catch (InterruptedException e) {
                                        throw new IllegalStateException(e);
                                    }
                                    handle.get().cancel(cancelMode);
                                }
                            },
                            line -> {}));
            handleSet.countDown();
            RunEvent.Outcome outcome = handle.get().await();
            RunState state = handle.get().state();
            assertEquals(
                    state.count(StepStatus.CANCELLED) > 0 ? RunEvent.Outcome.CANCELLED : RunEvent.Outcome.READY,
                    outcome);
            assertEquals(0, state.count(StepStatus.FAILED));
            assertEquals(state, RunState.replay(scenario.plan, journal.read()));
            scenario.runAndAssertSuccess();
        });
    }

    /**
     * Simulates the process dying during a journal write. No further change takes effect, and only the earlier entries
     * survive.
     */
    @Test
    void resumesAfterCrashAtAnyEvent() {
        forSeeds(SEEDS, 0, scenario -> {
            CrashingJournal journal =
                    new CrashingJournal(scenario.random.nextInt(4 * scenario.infos.size()), scenario.environment);
            RunHandle run = new Engine(new VirtualTimeClock(), scenario.limits)
                    .start(scenario.plan, RunEvent.Mode.APPLY, journal, entry -> {}, line -> {});
            run.await();
            RunState recorded = RunState.replay(scenario.plan, journal.read());
            scenario.environment.restorePower();
            RunState finalState = scenario.runAndAssertSuccess();
            for (int ordinal = 0; ordinal < scenario.plan.size(); ordinal++) {
                if (recorded.status(ordinal).isReady()) {
                    assertEquals(
                            StepStatus.SATISFIED,
                            finalState.status(ordinal),
                            "a step that the journal records as done is not applied again");
                }
            }
        });
    }

    private static final class CrashingJournal implements Journal {
        private final InMemoryJournal delegate = new InMemoryJournal();
        private final FakeTargetSystem environment;
        private int remaining;

        CrashingJournal(int remaining, FakeTargetSystem environment) {
            this.remaining = remaining;
            this.environment = environment;
        }

        @Override
        public void append(List<JournalEntry> entries) throws ProblemException {
            delegate.append(entries.subList(0, Math.min(remaining, entries.size())));
            remaining -= entries.size();
            if (remaining <= 0) {
                environment.cutPower();
                throw Problem.blocking(ProblemCode.JOURNAL_UNWRITABLE, Map.of("path", "simulated"))
                        .asException();
            }
        }

        @Override
        public List<JournalEntry> read() {
            return delegate.read();
        }
    }
}
