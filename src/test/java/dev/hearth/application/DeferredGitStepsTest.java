// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.ui.testing.FakeAdapters;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeferredGitStepsTest {
    private static final Problem UNKNOWN_GIT_HOST_KEY = Problem.blocking(
            ProblemCode.GIT_HOST_KEY_UNKNOWN, Map.of("host", "git.example.com", "fingerprint", "SHA256:x"));
    private static final StepId LAST = StepId.of("kubeconfig");
    private static final StepId BEFORE_THE_JOINS = StepId.of("kube-vip");
    private final FakeAdapters adapters = new FakeAdapters();

    private DeferredGitSteps deferred(PreparedPlan prepared, StepId step, Problem problem) {
        return DeferredGitSteps.of(Map.of(step, problem), prepared.plan());
    }

    @Test
    void defersOnlyRepositoryFailuresThatNoNodeDependsOn() throws Exception {
        PreparedPlan prepared = adapters.useCases()
                .buildCluster()
                .plan(Optional.ofNullable(ClusterDraftValidator.validate(UiSamples.draft())
                                .spec())
                        .orElseThrow());
        DeferredGitSteps last = deferred(prepared, LAST, UNKNOWN_GIT_HOST_KEY);
        assertEquals(Set.of(LAST), last.steps());
        assertFalse(last.problems().getFirst().isBlocking());
        assertEquals(DeferredGitSteps.NONE, deferred(prepared, BEFORE_THE_JOINS, UNKNOWN_GIT_HOST_KEY));
        assertEquals(
                DeferredGitSteps.NONE,
                deferred(
                        prepared,
                        LAST,
                        Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("path", "kubeconfig"))));
        assertEquals(
                DeferredGitSteps.NONE,
                deferred(
                        prepared,
                        StepId.of("node1/connect"),
                        Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519"))));
    }

    @Test
    void removesStepAndItsDependantsFromPlan() throws Exception {
        PreparedPlan prepared = adapters.useCases()
                .buildCluster()
                .plan(Optional.ofNullable(ClusterDraftValidator.validate(UiSamples.draft())
                                .spec())
                        .orElseThrow());
        assertEquals(
                prepared.plan().size() - 1,
                prepared.without(Set.of(LAST)).plan().size());
        assertEquals(
                List.of(Optional.empty(), Optional.empty(), Optional.empty()),
                List.of(BEFORE_THE_JOINS, StepId.of("vip"), LAST).stream()
                        .map(prepared.without(Set.of(BEFORE_THE_JOINS)).plan()::ordinal)
                        .toList());
    }
}
