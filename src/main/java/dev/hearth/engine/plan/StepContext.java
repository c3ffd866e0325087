// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import dev.hearth.domain.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The services of a run that are available to a step. */
public interface StepContext {
    /** Returns an output of an earlier step, if it is available. */
    <T> Optional<T> find(OutputKey<T> key);

    /**
     * Returns an output that an earlier step must have produced.
     *
     * @throws MissingOutputException if no finished step produced it; a dry run converts this to
     *     {@link ProbeResult.Unknown}
     */
    default <T> T require(OutputKey<T> key) {
        return find(key).orElseThrow(() -> new MissingOutputException(key));
    }

    /**
     * Treats an ordering-only edge as a hard edge from here on. Call it from a probe, because it is too late to skip
     * the step during apply.
     *
     * @throws UnmetDependencyException if that step did not succeed; this step is then skipped
     */
    void requireSucceeded(StepId dependency);

    /**
     * Returns whether this run has applied the step. It distinguishes a service that has failed since the change from
     * one that failed before.
     */
    boolean wasApplied();

    /**
     * Reports the progress of an apply.
     *
     * @param fraction 0 to 1
     * @param note a short fact, such as {@code 41 of 62 MB}
     */
    void reportProgress(double fraction, Message note);

    /** Sleeps during an apply whose second half depends on the effect of the first. */
    void sleep(Duration duration) throws InterruptedException;

    /** Returns the current time according to the run's clock. */
    default Instant now() {
        return Instant.now();
    }

    /**
     * Returns the time since an arbitrary origin according to the run's clock. Use it to measure durations, because the
     * wall clock may be corrected.
     */
    default Duration elapsed() {
        return Duration.between(Instant.EPOCH, now());
    }

    /** Writes a log line, which must not contain secrets. */
    void log(Message line);
}
