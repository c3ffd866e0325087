// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import dev.hearth.domain.problem.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a draft.
 *
 * @param spec the validated specification; null if and only if there is a blocking problem
 * @param problems all problems in draft order, each attached to its field
 */
public record ValidationResult(@Nullable ClusterSpec spec, List<Problem> problems) {
    public ValidationResult {
        problems = List.copyOf(problems);
        if ((spec == null) != problems.stream().anyMatch(Problem::isBlocking)) {
            throw new IllegalArgumentException(
                    "expected either a spec or a blocking problem, but got " + (spec == null ? "neither" : "both"));
        }
    }
}
