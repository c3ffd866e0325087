// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Severity;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a node need not wait for: steps that only the repository keeps from being looked at, as long as nothing on a
 * node comes after them. A repair does them later.
 *
 * @param steps that failed
 * @param problems why, each once; they block nothing
 */
public record Postponed(Set<StepId> steps, List<Problem> problems) {
    public static final Postponed NONE = new Postponed(Set.of(), List.of());
    private static final String GIT = "GIT_";
    /** Of the key for the repository, where no node asks for it. */
    private static final Set<ProblemCode> KEY = Set.of(
            ProblemCode.SSH_KEY_UNREADABLE, ProblemCode.SSH_PASSPHRASE_MISSING, ProblemCode.SSH_PASSPHRASE_WRONG);

    public Postponed {
        steps = Set.copyOf(steps);
        problems = List.copyOf(problems);
    }

    /** @param failed what a look could not look at, and why */
    public static Postponed of(Map<StepId, Problem> failed, Plan plan) {
        List<StepId> steps = new ArrayList<>();
        Set<Problem> problems = new LinkedHashSet<>();
        failed.forEach((step, problem) -> {
            boolean repository = problem.code().name().startsWith(GIT) || KEY.contains(problem.code());
            if (repository
                    && plan.behind(Set.of(step)).stream()
                            .allMatch(later -> plan.ordinal(later)
                                    .filter(at -> plan.info(at).node() != null)
                                    .isEmpty())) {
                steps.add(step);
                problems.add(new Problem(
                        problem.code(),
                        Severity.SHOULD_FIX,
                        problem.field(),
                        problem.args(),
                        problem.detail(),
                        problem.retry()));
            }
        });
        return new Postponed(Set.copyOf(steps), List.copyOf(problems));
    }
}
