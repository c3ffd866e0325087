// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.engine.plan.UnmetDependencyException;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The context of a running step. It is thread-safe. */
final class RunningStepContext implements StepContext {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(250);
    private final StepId step;
    private final StepOutputs outputs;
    private final EngineClock clock;
    private final StepEventChannel channel;
    private volatile boolean applied;
    private Duration nextProgressAt = Duration.ZERO;

    RunningStepContext(StepId step, StepOutputs outputs, EngineClock clock, StepEventChannel channel) {
        this.step = step;
        this.outputs = outputs;
        this.clock = clock;
        this.channel = channel;
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return outputs.find(key);
    }

    @Override
    public void requireSucceeded(StepId dependency) {
        channel.findRootFailure(dependency).ifPresent(root -> {
            throw new UnmetDependencyException(root);
        });
    }

    @Override
    public boolean wasApplied() {
        return applied;
    }

    void markApplied() {
        applied = true;
    }

    /** Reports progress at most four times per second. Completion is always reported. */
    @Override
    public synchronized void reportProgress(double fraction, LocalizableMessage note) {
        double clamped = Double.isNaN(fraction) ? 0 : Math.clamp(fraction, 0, 1);
        Duration now = clock.elapsed();
        if (clamped >= 1 || now.compareTo(nextProgressAt) >= 0) {
            nextProgressAt = now.plus(PROGRESS_INTERVAL);
            channel.send(new RunEvent.StepProgress(step, clamped, note));
        }
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        clock.sleep(duration);
    }

    @Override
    public Instant now() {
        return clock.now();
    }

    @Override
    public Duration elapsed() {
        return clock.elapsed();
    }

    @Override
    public void log(LocalizableMessage line) {
        channel.log(line);
    }
}
