// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.ExpectedStepOutput;
import dev.hearth.engine.plan.MissingOutputException;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;

/**
 * Runs a step's probe early, before the step is scheduled, to save time. The result is used only if the step is already
 * satisfied. Any other result, or one that depends on outputs that were unavailable, is discarded, and the step is
 * probed again when it is scheduled.
 */
final class SpeculativeProbe implements StepContext {
    private final Step step;
    private final StepOutputs outputs;
    private final Map<OutputKey<?>, ExpectedStepOutput> predictions;
    private final RunEnvironment environment;
    private final RunEvent.Mode mode;
    private final Runnable onFinished;
    private final Thread thread;
    private final CompletableFuture<Optional<ProbeResult.Satisfied>> result = new CompletableFuture<>();
    private final List<LocalizableMessage> logLines = new CopyOnWriteArrayList<>();
    /** The outputs that the probe requested but that were not available. */
    private final Set<OutputKey<?>> missingOutputs = ConcurrentHashMap.newKeySet();
    /** The predicted outputs that the probe used. */
    private final Set<ExpectedStepOutput> usedPredictions = ConcurrentHashMap.newKeySet();

    private final Set<StepId> reliedOn = ConcurrentHashMap.newKeySet();

    private SpeculativeProbe(
            Step step,
            StepOutputs outputs,
            Map<OutputKey<?>, ExpectedStepOutput> predictions,
            RunEnvironment environment,
            RunEvent.Mode mode,
            Runnable onFinished) {
        this.predictions = predictions;
        this.onFinished = onFinished;
        this.step = step;
        this.mode = mode;
        this.outputs = outputs;
        this.environment = environment;
        this.thread = Thread.ofVirtual().name("scout").unstarted(this::runProbe);
    }

    /**
     * Starts a speculative probe.
     *
     * @param predictions the predicted values of outputs that are not available yet; the outputs of this probe are
     *     added to the map
     */
    static SpeculativeProbe start(
            Step step,
            StepOutputs outputs,
            Map<OutputKey<?>, ExpectedStepOutput> predictions,
            RunEnvironment environment,
            RunEvent.Mode mode,
            Runnable onFinished) {
        SpeculativeProbe speculativeProbe =
                new SpeculativeProbe(step, outputs, predictions, environment, mode, onFinished);
        speculativeProbe.thread.start();
        return speculativeProbe;
    }

    private void runProbe() {
        Optional<ProbeResult.Satisfied> satisfiedResult = Optional.empty();
        try {
            if (step.probe(this) instanceof ProbeResult.Satisfied satisfied
                    && missingOutputs.isEmpty()
                    && reliedOn.isEmpty()) {
                satisfied.outputs().asPredictions().forEach(produced -> predictions.put(produced.key(), produced));
                satisfiedResult = Optional.of(satisfied);
            }
        } catch (Exception | Error e) {
            // Ignore the failure. The step's regular probe will fail in the same way and report it.
        } finally {
            result.complete(satisfiedResult);
            onFinished.run();
        }
    }

    /**
     * Waits for the probe and returns its result if it is usable. An interrupt is forwarded to the probe.
     *
     * @param currentOutputs the outputs available when the step runs
     */
    Optional<ProbeResult.Satisfied> awaitResult(StepOutputs currentOutputs) throws InterruptedException {
        try {
            Optional<ProbeResult.Satisfied> satisfiedResult = result.get()
                    .filter(satisfied ->
                            usedPredictions.stream().allMatch(prediction -> prediction.isConfirmedBy(currentOutputs)));
            satisfiedResult.ifPresent(satisfied ->
                    logLines.forEach(line -> environment.log(step.info().id(), line)));
            return satisfiedResult;
        } catch (InterruptedException e) {
            cancel();
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    boolean isRunning() {
        return !result.isDone();
    }

    /**
     * Returns whether the probe is worth running again: it was aborted because outputs were missing, and all of them
     * are now available or predicted.
     */
    boolean canRetry(StepOutputs currentOutputs) {
        return result.isDone()
                && reliedOn.isEmpty()
                && !missingOutputs.isEmpty()
                && missingOutputs.stream()
                        .allMatch(key -> predictions.containsKey(key)
                                || currentOutputs.find(key).isPresent());
    }

    void cancel() {
        thread.interrupt();
    }

    /** Waits up to the limit for the probe to finish, which happens soon after cancellation. */
    void join(Duration limit) throws InterruptedException {
        thread.join(limit);
    }

    /**
     * Aborts the speculative probe if the output is not available yet, because a result obtained without it would be
     * discarded.
     */
    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        Optional<T> known = outputs.find(key);
        if (known.isPresent()) {
            return known;
        }
        ExpectedStepOutput prediction = predictions.get(key);
        if (prediction == null) {
            missingOutputs.add(key);
            throw new MissingOutputException(key);
        }
        usedPredictions.add(prediction);
        return Optional.of(key.type().cast(prediction.value()));
    }

    /**
     * Records that the probe depends on the success of {@code dependency}. A speculative probe runs before that outcome
     * is known, so the engine discards the result of a probe that calls this method.
     */
    @Override
    public void requireSucceeded(StepId dependency) {
        reliedOn.add(dependency);
    }

    @Override
    public boolean isDryRun() {
        return mode == RunEvent.Mode.DRY_RUN;
    }

    @Override
    public boolean wasApplied() {
        return false;
    }

    @Override
    public void reportProgress(double fraction, LocalizableMessage note) {
        // Speculative probes are invisible to the user.
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        environment.clock().sleep(duration);
    }

    @Override
    public Instant now() {
        return environment.now();
    }

    @Override
    public Duration elapsed() {
        return environment.clock().elapsed();
    }

    @Override
    public void log(LocalizableMessage line) {
        logLines.add(line);
    }
}
