// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.bootstrap.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.Workbench.PreparedPlan;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.testing.FakeFxThread;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node joins although the Git repository is unreachable. Uses the real plan on simulated machines. */
@Timeout(180)
class AddNodeWithoutGitIT {
    private final PracticeWorkbench workbench = PracticeWorkbench.create(new FastForwardClock());
    private final FakeFxThread fxThread = new FakeFxThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(
            workbench::check,
            workbench
                    .initialDraft()
                    .withPlatform(workbench
                            .initialDraft()
                            .platform()
                            .withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", ""))));
    private final PageContext context =
            new PageContext(workbench, draft, Texts.forLocale(Locale.ENGLISH), fxThread, background, workbench.clock());
    private final List<PreparedPlan> started = new ArrayList<>();

    @AfterEach
    void tearDown() {
        workbench.close();
        fxThread.close();
        background.shutdown();
    }

    private RunEvent.Outcome run(PreparedPlan prepared) throws Exception {
        return workbench
                .start(prepared, RunEvent.Mode.APPLY, entry -> {}, line -> {})
                .await();
    }

    @Test
    void joinsNodeAndLeavesGitStepsToRepair() throws Exception {
        for (NodeSpec node : draft.spec().orElseThrow().nodes()) {
            workbench.hosts().pin(node.access(), workbench.hosts().fetchHostKey(node.access()));
        }
        assertEquals(RunEvent.Outcome.READY, run(workbench.prepare(draft.spec().orElseThrow())));
        workbench.homelab().setFault(SimulatedFault.GIT_HOST_KEY_CHANGED, true);
        NodesViewModel clusterNodes = fxThread.get(() -> new NodesViewModel(context));
        AddNodeViewModel model = fxThread.get(() -> new AddNodeViewModel(context, clusterNodes, clusterNodes::field));
        model.onStart(started::add);
        fxThread.run(() -> model.nodes().field("nodes.role").textProperty().set("agent"));
        fxThread.run(model::next);
        fxThread.await("the checks are over", () -> {
            model.nodes()
                    .hostKeyCheck()
                    .promptProperty()
                    .get()
                    .ifPresent(question -> question.answer().accept(true));
            return model.nodes().preflight().isResultCurrent();
        });
        fxThread.run(
                () -> model.nodes().preflight().accept(model.nodes().preflight().unresolvedFindings(), true));
        fxThread.run(model::next);
        fxThread.await(
                "it was looked what changes",
                () -> model.reviewedPlanProperty().getValue().isPresent());
        assertEquals(List.of(), fxThread.get(() -> model.problemsProperty().getValue()));
        assertEquals(
                List.of(ProblemCode.GIT_HOST_KEY_CHANGED),
                model.postponed().problems().stream().map(Problem::code).toList());
        fxThread.run(model::next);
        assertEquals(Optional.empty(), started.getFirst().plan().ordinal(PlatformStepIds.REPOSITORY));
        assertTrue(
                started.getFirst().plan().ordinal(PlatformStepIds.RECOVERY_KIT).isPresent(),
                "the kit holds the plan with the node");
        assertEquals(RunEvent.Outcome.READY, run(started.getFirst()));
        workbench.homelab().setFault(SimulatedFault.GIT_HOST_KEY_CHANGED, false);
        assertEquals(
                RunEvent.Outcome.READY,
                run(workbench.operations().repair(draft.spec().orElseThrow())));
    }
}
