// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight;
import java.util.List;
import java.util.Optional;

/** The result of the checks that precede an operation. It contains the plan only if the operation may start. */
public sealed interface CheckedPlan {
    /**
     * The operation may start.
     *
     * @param preflight empty if the operation has no preflight checks
     */
    record Ready(PreparedPlan plan, Optional<Preflight.Report> preflight) implements CheckedPlan {
        public Ready(PreparedPlan plan) {
            this(plan, Optional.empty());
        }
    }

    /** A precondition is not met, for example because the recovery kit cannot be opened. */
    record Refused(Problem problem) implements CheckedPlan {}

    /**
     * The preflight checks found problems.
     *
     * @param unresolved the findings that the plan neither accepts nor remediates
     */
    record PreflightFailed(Preflight.Report preflight, List<Preflight.Finding> unresolved) implements CheckedPlan {
        public PreflightFailed {
            unresolved = List.copyOf(unresolved);
        }
    }

    /** Returns the problems that prevent the operation, without those that follow from another. */
    default List<Problem> problems() {
        return switch (this) {
            case Ready _ -> List.of();
            case Refused refused -> List.of(refused.problem());
            case PreflightFailed failed ->
                failed.unresolved().stream()
                        .filter(finding -> !finding.followsFromAny(failed.unresolved()))
                        .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                        .toList();
        };
    }
}
