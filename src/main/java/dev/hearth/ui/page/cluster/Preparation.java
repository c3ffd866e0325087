// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight;
import dev.hearth.ui.dryrun.DryRunTask.PlanSupplier;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.List;
import java.util.Optional;

/**
 * The plan of a confirmed operation.
 *
 * @param unresolved the preflight findings that prevent the run
 */
record Preparation(PreparedPlan plan, List<Preflight.Finding> unresolved) {
    Preparation {
        unresolved = List.copyOf(unresolved);
    }

    static AsyncValue.Loader<Preparation> withoutPreflight(PlanSupplier factory) {
        return () -> new Preparation(factory.prepare(), List.of());
    }

    boolean canStart() {
        return unresolved.isEmpty();
    }

    /** Returns the problems of the findings, without those that follow from another. */
    List<Problem> problems() {
        return unresolved.stream()
                .filter(finding -> !finding.followsFromAny(unresolved))
                .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                .toList();
    }
}
