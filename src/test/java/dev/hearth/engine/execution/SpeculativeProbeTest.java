// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.ExpectedStepOutput;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.plan.StepLock;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests probing steps before they are scheduled, which happens while the run has changed nothing. A step whose early
 * result is not "satisfied" is probed again.
 */
@Timeout(60)
class SpeculativeProbeTest {
    private final List<JournalEntry> received = new ArrayList<>();
    private final AtomicInteger probeCount = new AtomicInteger();
    private final CountDownLatch probed = new CountDownLatch(1);

    private RunHandle start(RunLimits limits, TestStep... steps) {
        return new Engine(new VirtualTimeClock(), limits)
                .start(TestStep.plan(steps), RunEvent.Mode.APPLY, new InMemoryJournal(), received::add, line -> {});
    }

    private RunState run(TestStep... steps) throws InterruptedException {
        RunHandle run = start(RunLimits.defaults(), steps);
        run.await();
        return run.state();
    }

    /** Returns a step with one recommended edge and any number of hard edges. */
    private static TestStep withRecommendedEdge(
            String id,
            TestStep.ProbeFunction probeFunction,
            TestStep.ApplyFunction applyFunction,
            String recommendedDependency,
            String... hardDependencies) {
        List<Edge> edges = new ArrayList<>(TestStep.info(id, hardDependencies).edges());
        edges.add(Edge.recommended(StepId.of(recommendedDependency), "test"));
        return new TestStep(
                new StepInfo(StepId.of(id), "test", null, edges, Set.of(), TestStep.defaultRetryPolicy()),
                probeFunction,
                applyFunction);
    }

    /** Returns a step whose probe finishes only after the other step has been probed. */
    private TestStep blockedUntilProbed(String id) {
        return TestStep.of(
                id,
                context -> {
                    probed.await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {});
    }

    /** Returns a satisfied result whose evidence contains the probe count. */
    private ProbeResult countProbe() {
        int probeNumber = probeCount.incrementAndGet();
        probed.countDown();
        return ProbeResult.satisfied(LocalizableMessage.verbatim("look " + probeNumber));
    }

    private static String evidence(RunState state, String id) {
        return state.step(StepId.of(id)).orElseThrow().evidence().message().english();
    }

    @Test
    void probesEarlyButReportsInPlanOrder() throws Exception {
        RunState state =
                run(blockedUntilProbed("a"), withRecommendedEdge("b", context -> countProbe(), context -> {}, "a"));
        assertEquals("look 1", evidence(state, "b"));
        assertEquals(1, probeCount.get());
        assertEquals(
                List.of(
                        "RunStarted",
                        "StepProbing a",
                        "StepSatisfied a",
                        "StepProbing b",
                        "StepSatisfied b",
                        "RunEnded"),
                received.stream()
                        .map(entry -> entry.event().getClass().getSimpleName()
                                + (entry.event() instanceof RunEvent.StepEvent step ? " " + step.step() : ""))
                        .toList());
    }

    @Test
    void discardsSpeculativeResultsAfterFirstApply() throws Exception {
        boolean[] applied = new boolean[1];
        TestStep applying = TestStep.of(
                "a",
                context -> {
                    probed.await();
                    return applied[0]
                            ? ProbeResult.satisfied(LocalizableMessage.verbatim("made"))
                            : ProbeResult.needed(LocalizableMessage.verbatim("missing"));
                },
                context -> applied[0] = true);
        RunState state = run(
                applying,
                withRecommendedEdge("b", context -> countProbe(), context -> {}, "a"),
                withRecommendedEdge("c", context -> countProbe(), context -> {}, "b"));
        assertEquals(StepStatus.DONE, state.step(StepId.of("a")).orElseThrow().status());
        // One or both of b and c were probed early. Both are probed again when scheduled, in order.
        assertEquals(probeCount.get() - 1, Integer.parseInt(evidence(state, "b").substring("look ".length())));
        assertEquals("look " + probeCount.get(), evidence(state, "c"));
        assertTrue(probeCount.get() >= 3, "probe count: " + probeCount);
    }

    @Test
    void discardsResultThatNeedsUnavailableOutput() throws Exception {
        OutputKey<String> key = new OutputKey<>("a/word", String.class);
        TestStep producer = TestStep.of(
                "a",
                context -> {
                    probed.await();
                    return new ProbeResult.Satisfied(
                            StepOutputs.of(key, "hello"), LocalizableMessage.verbatim("there"));
                },
                context -> {});
        RunState state = run(
                producer,
                withRecommendedEdge(
                        "finds",
                        context -> {
                            countProbe();
                            return ProbeResult.satisfied(LocalizableMessage.verbatim(
                                    context.find(key).orElse("nothing")));
                        },
                        context -> {},
                        "a"),
                withRecommendedEdge(
                        "requires",
                        context -> {
                            countProbe();
                            return ProbeResult.satisfied(LocalizableMessage.verbatim(context.require(key)));
                        },
                        context -> {},
                        "a"));
        assertEquals("hello", evidence(state, "finds"));
        assertEquals("hello", evidence(state, "requires"));
    }

    @Test
    void abortsProbeOnUnavailableOutput() throws Exception {
        OutputKey<String> key = new OutputKey<>("a/word", String.class);
        TestStep producer = TestStep.of(
                "a",
                context -> {
                    probed.await();
                    return new ProbeResult.Satisfied(
                            StepOutputs.of(key, "hello"), LocalizableMessage.verbatim("there"));
                },
                context -> {});
        List<String> continuedWith = Collections.synchronizedList(new ArrayList<>());
        run(
                producer,
                withRecommendedEdge(
                        "b",
                        context -> {
                            countProbe();
                            continuedWith.add(context.find(key).orElse("nothing"));
                            return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                        },
                        context -> {},
                        "a"));
        assertEquals(List.of("hello"), continuedWith);
    }

    @Test
    void probesAgainWhenProbeRequiresDependencyToHaveSucceeded() throws Exception {
        RunState state = run(
                blockedUntilProbed("a"),
                withRecommendedEdge(
                        "b",
                        context -> {
                            context.requireSucceeded(StepId.of("a"));
                            return countProbe();
                        },
                        context -> {},
                        "a"));
        assertEquals("look 2", evidence(state, "b"));
    }

    @Test
    void probesUnsatisfiedStepAgainAndAppliesOnce() throws Exception {
        AtomicInteger applyCount = new AtomicInteger();
        RunState state = run(
                blockedUntilProbed("a"),
                withRecommendedEdge(
                        "b",
                        context -> {
                            countProbe();
                            return applyCount.get() > 0
                                    ? ProbeResult.satisfied(LocalizableMessage.verbatim("made"))
                                    : ProbeResult.needed(LocalizableMessage.verbatim("missing"));
                        },
                        context -> applyCount.incrementAndGet(),
                        "a"));
        assertEquals(StepStatus.DONE, state.step(StepId.of("b")).orElseThrow().status());
        assertEquals(1, applyCount.get());
        assertEquals(3, probeCount.get(), "one speculative probe, one regular probe and one after the apply");
    }

    @Test
    void ignoresFailureOfSpeculativeProbe() throws Exception {
        RunState state = run(
                blockedUntilProbed("a"),
                withRecommendedEdge(
                        "b",
                        context -> {
                            countProbe();
                            if (probeCount.get() == 1) {
                                throw new AssertionError("simulated failure of the speculative probe");
                            }
                            return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                        },
                        context -> {},
                        "a"));
        assertEquals(RunEvent.Outcome.READY, state.outcome().orElseThrow());
    }

    @Test
    void waitsForRootDependenciesToSucceed() throws Exception {
        List<String> order = java.util.Collections.synchronizedList(new ArrayList<>());
        CountDownLatch loggedIn = new CountDownLatch(1);
        TestStep login = TestStep.of(
                "login",
                context -> {
                    order.add("login");
                    loggedIn.countDown();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {});
        TestStep facts = TestStep.of(
                "facts",
                context -> {
                    order.add("facts");
                    return countProbe();
                },
                context -> {},
                "login");
        TestStep other = TestStep.of(
                "other",
                context -> {
                    loggedIn.await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {});
        run(
                login,
                facts,
                other,
                withRecommendedEdge(
                        "both",
                        context -> {
                            order.add("both");
                            return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                        },
                        context -> {},
                        "facts",
                        "login",
                        "other"));
        assertEquals("login", order.getFirst());
        assertEquals(List.of("both", "facts", "login"), order.stream().sorted().toList(), "each step is probed once");
    }

    @Test
    void neverProbesStepWhoseRootDependencyFailed() throws Exception {
        RunState state = run(
                TestStep.of(
                        "login",
                        context -> {
                            throw new AssertionError("wrong password");
                        },
                        context -> {}),
                TestStep.of("b", context -> countProbe(), context -> {}, "login"),
                withRecommendedEdge("c", context -> countProbe(), context -> {}, "b", "b"));
        assertEquals(RunEvent.Outcome.FAILED, state.outcome().orElseThrow());
        assertEquals(0, probeCount.get());
    }

    @Test
    void probesEarlyDespiteHardEdgesAndLocks() throws Exception {
        TestStep slow = TestStep.of(
                "slow",
                context -> {
                    probed.await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {},
                "login");
        RunState state = run(
                TestStep.of(
                        "login", context -> ProbeResult.satisfied(LocalizableMessage.verbatim("there")), context -> {}),
                slow,
                TestStep.of("behind", context -> countProbe(), context -> {}, "slow")
                        .withLocks(StepLock.node("node1")));
        assertEquals("look 1", evidence(state, "behind"));
        assertEquals(1, probeCount.get());
    }

    @Test
    void retriesProbeWhenMissingOutputBecomesAvailable() throws Exception {
        OutputKey<String> key = new OutputKey<>("b/word", String.class);
        CountDownLatch requested = new CountDownLatch(1);
        TestStep producer = TestStep.of(
                "b",
                context -> {
                    requested.await();
                    return new ProbeResult.Satisfied(
                            StepOutputs.of(key, "hello"), LocalizableMessage.verbatim("there"));
                },
                context -> {},
                "login");
        TestStep slow = TestStep.of(
                "slow",
                context -> {
                    probed.await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {},
                "b");
        RunState state = run(
                TestStep.of(
                        "login", context -> ProbeResult.satisfied(LocalizableMessage.verbatim("there")), context -> {}),
                producer,
                slow,
                TestStep.of(
                        "c",
                        context -> {
                            requested.countDown();
                            String value = context.require(key);
                            countProbe();
                            return ProbeResult.satisfied(LocalizableMessage.verbatim(value));
                        },
                        context -> {},
                        "slow"));
        assertEquals("hello", evidence(state, "c"));
        assertEquals(1, probeCount.get());
    }

    @Test
    void respectsConcurrencyLimit() throws Exception {
        CyclicBarrier pair = new CyclicBarrier(2);
        AtomicInteger concurrent = new AtomicInteger();
        AtomicInteger maxConcurrent = new AtomicInteger();
        CountDownLatch two = new CountDownLatch(2);
        TestStep first = TestStep.of(
                "a",
                context -> {
                    two.await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                },
                context -> {});
        List<TestStep> steps = new ArrayList<>(List.of(first));
        IntStream.range(0, 6)
                .forEach(i -> steps.add(withRecommendedEdge(
                        "b" + i,
                        context -> {
                            maxConcurrent.accumulateAndGet(concurrent.incrementAndGet(), Math::max);
                            try {
                                pair.await();
                            } catch (java.util.concurrent.BrokenBarrierException e) {
                                throw new IllegalStateException(e);
                            } finally {
                                concurrent.decrementAndGet();
                                two.countDown();
                            }
                            return ProbeResult.satisfied(LocalizableMessage.verbatim("there"));
                        },
                        context -> {},
                        "a")));
        // At most two running steps plus two speculative probes.
        start(new RunLimits(2, RunLimits.defaults().gracePeriod()), steps.toArray(TestStep[]::new))
                .await();
        assertTrue(maxConcurrent.get() >= 2 && maxConcurrent.get() <= 4, maxConcurrent + " at a time");
    }

    @Test
    void cancellationStopsSpeculativeProbes() throws Exception {
        CountDownLatch probeStarted = new CountDownLatch(1);
        AtomicInteger finishedProbes = new AtomicInteger();
        TestStep first = TestStep.of(
                "a",
                context -> {
                    probeStarted.await();
                    new CountDownLatch(1).await();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim("never"));
                },
                context -> {});
        RunHandle run = start(
                RunLimits.defaults(),
                first,
                withRecommendedEdge(
                        "b",
                        context -> {
                            probeStarted.countDown();
                            try {
                                new CountDownLatch(1).await();
                                return ProbeResult.satisfied(LocalizableMessage.verbatim("never"));
                            } finally {
                                finishedProbes.incrementAndGet();
                            }
                        },
                        context -> {},
                        "a"));
        probeStarted.await();
        run.cancel(RunEvent.CancelMode.NOW);
        assertEquals(RunEvent.Outcome.CANCELLED, run.await());
        assertEquals(1, finishedProbes.get());
    }

    /** A step that produces an output and also predicts it. */
    private record PredictingStep(TestStep step, ExpectedStepOutput prediction) implements Step {
        static final OutputKey<String> KEY = new OutputKey<>("a/word", String.class);

        @Override
        public StepInfo info() {
            return step.info();
        }

        @Override
        public List<ExpectedStepOutput> predictedOutputs() {
            return List.of(prediction);
        }

        @Override
        public ProbeResult probe(StepContext context) throws ProblemException, InterruptedException {
            return step.probe(context);
        }

        @Override
        public void apply(StepContext context) throws ProblemException, InterruptedException {
            step.apply(context);
        }
    }

    private RunState runWithPrediction(String value) throws InterruptedException {
        Step producer = new PredictingStep(
                TestStep.of(
                        "a",
                        context -> {
                            probed.await();
                            return new ProbeResult.Satisfied(
                                    StepOutputs.of(PredictingStep.KEY, "HELLO"), LocalizableMessage.verbatim("there"));
                        },
                        context -> {}),
                ExpectedStepOutput.of(PredictingStep.KEY, value, value::equalsIgnoreCase));
        TestStep consumer = withRecommendedEdge(
                "b",
                context -> {
                    String found = context.require(PredictingStep.KEY);
                    countProbe();
                    return ProbeResult.satisfied(LocalizableMessage.verbatim(found + " " + probeCount.get()));
                },
                context -> {},
                "a");
        RunHandle run = new Engine(new VirtualTimeClock(), RunLimits.defaults())
                .start(
                        TestStep.plan(producer, consumer),
                        RunEvent.Mode.APPLY,
                        new InMemoryJournal(),
                        received::add,
                        line -> {});
        run.await();
        return run.state();
    }

    @Test
    void keepsResultWhenPredictionIsConfirmed() throws Exception {
        assertEquals("hello 1", evidence(runWithPrediction("hello"), "b"));
    }

    @Test
    void probesAgainWhenPredictionIsWrong() throws Exception {
        assertEquals("HELLO 2", evidence(runWithPrediction("goodbye"), "b"));
    }
}
