// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import java.util.List;

/**
 * The result of a step's read-only probe. Evidence and reasons are short messages in standard terms ({@code Ready=True
 * EtcdIsVoter=True}, {@code Node node2 not found}) rather than full sentences.
 */
public sealed interface ProbeResult {
    /** The target is in the desired state. */
    record Satisfied(StepOutputs outputs, StepObservation evidence) implements ProbeResult {
        public Satisfied(StepOutputs outputs, LocalizableMessage evidence) {
            this(outputs, StepObservation.of(evidence));
        }
    }

    /** A change is needed, or was applied and has not taken effect yet. */
    record Needed(LocalizableMessage reason, List<PlannedChange> changes) implements ProbeResult {
        public Needed {
            changes = List.copyOf(changes);
        }
    }

    /**
     * A change has not taken effect yet, and there is a suspected cause. Polling continues, because the cause may go
     * away. On timeout, the step fails with that cause as its problem.
     */
    record Stalled(LocalizableMessage reason, Problem suspectedCause) implements ProbeResult {}

    /** A change has not taken effect yet, but work on it is known to continue. The step does not time out meanwhile. */
    record Progressing(LocalizableMessage reason) implements ProbeResult {}

    /** The target was in the desired state and no longer is. Applying the step repairs it. */
    record Drifted(LocalizableMessage reason, List<PlannedChange> repair) implements ProbeResult {
        public Drifted {
            repair = List.copyOf(repair);
        }
    }

    /** Applying the step cannot help, and the user has to intervene. */
    record Impossible(Problem problem) implements ProbeResult {}

    /**
     * The state cannot be determined yet because it depends on a change by an earlier step. This occurs only in a dry
     * run.
     *
     * @param changes the changes that would be made, as far as they are known
     */
    record Unknown(StepId after, List<PlannedChange> changes) implements ProbeResult {
        public Unknown {
            changes = List.copyOf(changes);
        }
    }

    /** Returns a short description of the result. */
    default LocalizableMessage summary() {
        return switch (this) {
            case Satisfied result -> result.evidence().message();
            case Needed result -> result.reason();
            case Stalled result -> result.reason();
            case Progressing result -> result.reason();
            case Drifted result -> result.reason();
            case Impossible result ->
                LocalizableMessage.verbatim(result.problem().code().id());
            case Unknown result -> MessageKey.WAITING_FOR_STEP.of(result.after());
        };
    }

    static ProbeResult satisfied(LocalizableMessage evidence, StepFact... facts) {
        return new Satisfied(StepOutputs.none(), StepObservation.of(evidence, facts));
    }

    static ProbeResult needed(LocalizableMessage reason, PlannedChange... changes) {
        return new Needed(reason, List.of(changes));
    }
}
