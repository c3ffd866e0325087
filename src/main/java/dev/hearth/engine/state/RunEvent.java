// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An event in a run. The state of a run is computed entirely by applying its events in order. Events never contain
 * secrets.
 */
public sealed interface RunEvent {
    sealed interface StepEvent extends RunEvent {
        StepId step();
    }

    /**
     * The run has started.
     *
     * @param steps the step ids in plan order
     * @param operation the id of the run's purpose; empty in journals of earlier releases
     */
    record RunStarted(String fingerprint, Mode mode, List<StepId> steps, String operation) implements RunEvent {
        public RunStarted {
            steps = List.copyOf(steps);
        }

        public RunStarted(String fingerprint, Mode mode, List<StepId> steps) {
            this(fingerprint, mode, steps, "");
        }
    }

    record StepProbing(StepId step) implements StepEvent {}

    record StepSatisfied(StepId step, StepObservation evidence) implements StepEvent {}

    /**
     * A dry run found that the step would make changes. {@code drifted} means that its target was in the desired state
     * earlier.
     */
    record StepWouldAct(StepId step, LocalizableMessage reason, List<PlannedChange> changes, boolean drifted)
            implements StepEvent {
        public StepWouldAct {
            changes = List.copyOf(changes);
        }
    }

    /**
     * A dry run could not probe the step yet.
     *
     * @param after what it depends on: a step id, or the name of an output that a step will produce
     * @param changes the changes that would be made, as far as they are known
     * @param predicted further changes that the step predicts without a probe
     */
    record StepUnknown(StepId step, String after, List<PlannedChange> changes, List<PlannedChange> predicted)
            implements StepEvent {
        public StepUnknown {
            changes = List.copyOf(changes);
            predicted = List.copyOf(predicted);
        }

        public StepUnknown(StepId step, String after, List<PlannedChange> changes) {
            this(step, after, changes, List.of());
        }

        /** Returns the known changes followed by the predicted ones. */
        public List<PlannedChange> allChanges() {
            return Stream.concat(changes.stream(), predicted.stream()).toList();
        }
    }

    /**
     * The step is about to be applied. The apply begins once this event is in the journal.
     *
     * @param attempt starts at 1
     */
    record StepActing(StepId step, int attempt, LocalizableMessage reason, List<PlannedChange> changes)
            implements StepEvent {
        public StepActing {
            changes = List.copyOf(changes);
        }
    }

    /** @param fraction 0 to 1 */
    record StepProgress(StepId step, double fraction, LocalizableMessage note) implements StepEvent {}

    /**
     * The step is polling, after an apply or for its first probe result. The event is sent when the status changes and
     * about once per second. With a suspected cause, it also reports a stalled apply, which the next
     * {@link StepProgress} or {@link StepActing} ends.
     *
     * @param attempt the number of probes in this wait so far, starting at 1
     * @param pollTarget what is being polled
     * @param status the latest status
     * @param waited the time since the apply ended, or since the first probe
     * @param suspectedCause the suspected cause of the delay; null if there is none
     */
    record StepVerifying(
            StepId step,
            int attempt,
            LocalizableMessage pollTarget,
            LocalizableMessage status,
            Duration waited,
            @Nullable Problem suspectedCause)
            implements StepEvent {
        /** Creates the event without a suspected cause. */
        public StepVerifying(
                StepId step, int attempt, LocalizableMessage pollTarget, LocalizableMessage status, Duration waited) {
            this(step, attempt, pollTarget, status, waited, null);
        }
    }

    record StepDone(StepId step, StepObservation evidence, Duration duration) implements StepEvent {}

    record StepFailed(StepId step, Problem problem) implements StepEvent {}

    /** @param rootFailure the failed step that is the root cause */
    record StepSkipped(StepId step, StepId rootFailure) implements StepEvent {}

    record StepCancelled(StepId step) implements StepEvent {}

    record CancelRequested(CancelMode cancel) implements RunEvent {}

    /** A problem outside any step stops the run. Running steps finish and no new ones start. */
    record RunProblem(Problem problem) implements RunEvent {}

    record RunEnded(Outcome outcome, Duration duration) implements RunEvent {}

    enum Mode {
        /** Probes all steps and applies those that need it. */
        APPLY,
        /** Probes all steps and applies none. */
        DRY_RUN
    }

    /** How a run is cancelled. */
    enum CancelMode {
        /** Running steps finish and no new ones start. */
        FINISH_STEPS,
        /** Running steps are interrupted. The next run determines how far they got. */
        NOW
    }

    /** The result of a run. */
    enum Outcome {
        /** Every step succeeded or, in a dry run, was probed without failure. */
        READY,
        FAILED,
        CANCELLED
    }
}
