// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.ui.testing.IdleHomelab;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeferredGitStepsTest {
    private static final Problem UNKNOWN_GIT_HOST_KEY = Problem.blocking(
            ProblemCode.GIT_HOST_KEY_UNKNOWN, Map.of("host", "git.example.com", "fingerprint", "SHA256:x"));
    private static final StepId LAST = StepId.of("cluster/health");
    private static final StepId BEFORE_THE_JOINS = StepId.of("cluster/kube-vip");
    private final PreparedPlan prepared = IdleHomelab.buildPlan(UiSamples.draft());

    private DeferredGitSteps deferred(StepId step, Problem problem) {
        return DeferredGitSteps.of(Map.of(step, problem), prepared.plan());
    }

    @Test
    void defersOnlyRepositoryFailuresThatNoNodeDependsOn() {

        DeferredGitSteps last = deferred(LAST, UNKNOWN_GIT_HOST_KEY);
        assertEquals(Set.of(LAST), last.steps());
        assertFalse(last.problems().getFirst().isBlocking());
        assertEquals(DeferredGitSteps.NONE, deferred(BEFORE_THE_JOINS, UNKNOWN_GIT_HOST_KEY));
        assertEquals(
                DeferredGitSteps.NONE,
                deferred(LAST, Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("path", "kubeconfig"))));
        assertEquals(
                DeferredGitSteps.NONE,
                deferred(
                        StepId.of("node1/connect"),
                        Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519"))));
    }

    @Test
    void removesStepAndItsDependantsFromPlan() {

        assertEquals(
                prepared.plan().size() - 1,
                prepared.without(Set.of(LAST)).plan().size());
        assertEquals(
                List.of(Optional.empty(), Optional.empty(), Optional.empty()),
                List.of(BEFORE_THE_JOINS, StepId.of("cluster/vip"), LAST).stream()
                        .map(prepared.without(Set.of(BEFORE_THE_JOINS)).plan()::ordinal)
                        .toList());
    }
}
