// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.TestStep;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.plan.StepLock;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A fake system for test steps to change. It keeps its state across runs and can lose power. Each change is made in two
 * halves, so that it can be interrupted in between, and after a power cut no change takes effect until power is
 * restored. It also records violations of locks and step order.
 */
final class FakeTargetSystem {
    private final Set<StepId> started = ConcurrentHashMap.newKeySet();
    private final Set<StepId> done = ConcurrentHashMap.newKeySet();
    private final Map<StepId, Integer> transientFailures = new ConcurrentHashMap<>();
    private final Map<StepId, Integer> completions = new ConcurrentHashMap<>();
    private final Map<StepLock, StepId> holders = new ConcurrentHashMap<>();
    private volatile boolean powered = true;
    final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

    FakeTargetSystem(Random random, List<StepInfo> infos) {
        for (StepInfo info : infos) {
            if (random.nextInt(6) == 0) {
                done.add(info.id());
            }
            transientFailures.put(info.id(), random.nextInt(5) == 0 ? 1 + random.nextInt(2) : 0);
        }
    }

    Plan plan(List<StepInfo> infos, boolean enforceRecommendedEdges) {
        return Plan.of(
                infos.stream()
                        .map(info -> (Step) new TestStep(info, context -> probe(info), context -> apply(info)))
                        .toList(),
                enforceRecommendedEdges);
    }

    void cutPower() {
        powered = false;
    }

    void restorePower() {
        powered = true;
        holders.clear();
    }

    boolean allDone(List<StepInfo> infos) {
        return infos.stream().allMatch(info -> done.contains(info.id()));
    }

    boolean noStepCompletedTwice() {
        return completions.values().stream().allMatch(times -> times == 1);
    }

    private void requirePower() {
        if (!powered) {
            throw new IllegalStateException("simulated power failure");
        }
    }

    private ProbeResult probe(StepInfo info) {
        requirePower();
        return done.contains(info.id())
                ? ProbeResult.satisfied(LocalizableMessage.verbatim("done"))
                : ProbeResult.needed(
                        LocalizableMessage.verbatim(started.contains(info.id()) ? "half done" : "missing"));
    }

    @SuppressWarnings("ThreadPriorityCheck") // Yields to vary how the steps interleave.
    private void apply(StepInfo info) throws ProblemException, InterruptedException {
        requirePower();
        for (var edge : info.edges()) {
            if (edge.strength() != dev.hearth.engine.plan.Edge.Strength.GUIDANCE && !done.contains(edge.dependency())) {
                violations.add(info.id() + " acts before " + edge.dependency());
            }
        }
        for (StepLock lock : info.locks()) {
            StepId holder = holders.put(lock, info.id());
            if (holder != null) {
                violations.add(info.id() + " and " + holder + " hold " + lock);
            }
        }
        try {
            started.add(info.id());
            Thread.yield();
            if (Thread.interrupted()) {
                throw new InterruptedException("interrupted halfway through the change");
            }
            if (transientFailures.merge(info.id(), -1, Integer::sum) >= 0) {
                throw EngineTest.TestProblems.transientProblem().asException();
            }
            requirePower();
            if (done.add(info.id())) {
                completions.merge(info.id(), 1, Integer::sum);
            } else {
                violations.add(info.id() + " acts though it is done");
            }
        } finally {
            info.locks().forEach(lock -> holders.remove(lock, info.id()));
        }
    }
}
