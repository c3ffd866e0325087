// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PostponedTest {
    private static final Problem HOST = Problem.blocking(
            ProblemCode.GIT_HOST_KEY_UNKNOWN, Map.of("host", "git.example.com", "fingerprint", "SHA256:x"));
    private static final StepId LAST = StepId.of("kubeconfig");
    private static final StepId BEFORE_THE_JOINS = StepId.of("kube-vip");
    private final FakeWorkbench bench = new FakeWorkbench();

    private Postponed of(Prepared prepared, StepId step, Problem problem) {
        return Postponed.of(Map.of(step, problem), prepared.plan());
    }

    @Test
    void onlyWhatTheRepositoryHoldsUpAndNoNodeWaitsFor() throws Exception {
        Prepared prepared = bench.prepare(
                Optional.ofNullable(bench.check(Samples.draft()).spec()).orElseThrow());
        Postponed last = of(prepared, LAST, HOST);
        assertEquals(Set.of(LAST), last.steps());
        assertFalse(last.problems().getFirst().blocks());
        assertEquals(Postponed.NONE, of(prepared, BEFORE_THE_JOINS, HOST));
        assertEquals(
                Postponed.NONE,
                of(prepared, LAST, Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("path", "kubeconfig"))));
        assertEquals(
                Postponed.NONE,
                of(
                        prepared,
                        StepId.of("node1/connect"),
                        Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519"))));
    }

    @Test
    void aPlanIsLeftWithoutAStepAndWhatWaitsForIt() throws Exception {
        Prepared prepared = bench.prepare(
                Optional.ofNullable(bench.check(Samples.draft()).spec()).orElseThrow());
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
