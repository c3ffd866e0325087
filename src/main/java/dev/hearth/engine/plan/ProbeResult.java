// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import dev.hearth.domain.problem.Problem;
import java.util.List;

/**
 * The result of a step's read-only probe. Evidence and reasons are short English facts in standard terms
 * ({@code Ready=True EtcdIsVoter=True}, {@code Node node2 absent}) rather than sentences. The UI translates them for
 * display in other languages.
 */
public sealed interface ProbeResult {
    /** The target is in the desired state. */
    record Satisfied(StepOutputs outputs, String evidence) implements ProbeResult {}

    /** A change is needed, or was applied and has not taken effect yet. */
    record Needed(String reason, List<PlannedChange> changes) implements ProbeResult {
        public Needed {
            changes = List.copyOf(changes);
        }
    }

    /**
     * A change has not taken effect yet, and there is a suspected cause. It may resolve itself; otherwise the step
     * fails with it on timeout.
     */
    record Stalled(String reason, Problem suspectedCause) implements ProbeResult {}

    /** The target was in the desired state and no longer is. Applying the step repairs it. */
    record Drifted(String reason, List<PlannedChange> repair) implements ProbeResult {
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
    default String summary() {
        return switch (this) {
            case Satisfied result -> result.evidence();
            case Needed result -> result.reason();
            case Stalled result -> result.reason();
            case Drifted result -> result.reason();
            case Impossible result -> result.problem().code().id();
            case Unknown result -> "unknown after " + result.after();
        };
    }

    static ProbeResult satisfied(String evidence) {
        return new Satisfied(StepOutputs.none(), evidence);
    }

    static ProbeResult needed(String reason, PlannedChange... changes) {
        return new Needed(reason, List.of(changes));
    }
}
