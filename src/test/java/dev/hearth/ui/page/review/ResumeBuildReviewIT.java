// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.ActiveRun;
import dev.hearth.application.run.PlanUpdate;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.testing.CommandResult;
import dev.hearth.ui.testing.RecordingNavigator;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reviews an interrupted build, whose remaining work is found by probing the nodes. */
class ResumeBuildReviewIT {
    private final PracticeAdapters adapters = PracticeAdapters.create(new FastForwardClock());
    private final ClusterDraft initialDraft = adapters.initialDraft()
            .withPlatform(adapters.initialDraft().platform().withScope("control-plane"));
    private final DraftModel draft = new DraftModel(ClusterDraftValidator::validate, initialDraft);

    @AfterEach
    void close() {
        adapters.close();
    }

    @Test
    void countsRemainingChanges() throws Exception {
        pinHostKeys();
        assertEquals("Build the cluster", review().primaryText().getValue().replace("_", ""));
        runInterruptedBuild();
        String buttonText = review().primaryText().getValue().replace("_", "");
        assertTrue(buttonText.matches("Continue: [0-9]+ changes left"), buttonText);
        finishBuild();
        assertEquals("Continue", review().primaryText().getValue().replace("_", ""), "no changes are left");
    }

    @Test
    void checksMachinesAgainAsCliDoes(@TempDir Path folder) throws Exception {
        Path plan = folder.resolve("home.yaml");
        adapters.planFiles().write(draft.get(), plan);
        runInterruptedBuild();

        adapters.homelab().setFault(SimulatedFault.NO_MEMORY_CGROUP, true);
        assertTrue(requiresPreflight());
        CommandResult refused = CommandResult.run(new ForwardingAdapters(adapters), "apply", plan.toString());
        assertEquals(ExitCodes.FINDINGS, refused.exitCode(), refused::output);

        adapters.homelab().setFault(SimulatedFault.NO_MEMORY_CGROUP, false);
        assertFalse(requiresPreflight(), "Review has run the checks itself");
        CommandResult resumed = CommandResult.run(new ForwardingAdapters(adapters), "apply", plan.toString());
        assertEquals(ExitCodes.OK, resumed.exitCode(), resumed::output);
    }

    private void pinHostKeys() throws Exception {
        for (var node : draft.spec().orElseThrow().nodes()) {
            adapters.hosts().pin(node.access(), adapters.hosts().fetchHostKey(node.access()));
        }
    }

    private void runInterruptedBuild() throws Exception {
        pinHostKeys();
        CompletableFuture<ActiveRun> handle = new CompletableFuture<>();
        handle.complete(adapters.useCases()
                .runPlan()
                .start(
                        adapters.useCases().buildCluster().plan(draft.spec().orElseThrow()),
                        RunEvent.Mode.APPLY,
                        entry -> {
                            if (entry.event() instanceof RunEvent.StepDone done
                                    && done.step().value().equals("cluster/start-server")) {
                                var _ = handle.thenAccept(run -> run.cancel(RunEvent.CancelMode.NOW));
                            }
                        },
                        line -> {}));
        assertEquals(RunEvent.Outcome.CANCELLED, handle.join().await());
    }

    private void finishBuild() throws Exception {
        assertEquals(
                RunEvent.Outcome.READY,
                adapters.useCases()
                        .runPlan()
                        .start(
                                adapters.useCases()
                                        .buildCluster()
                                        .plan(draft.spec().orElseThrow())
                                        .withUpdate(PlanUpdate.of(draft.get())),
                                RunEvent.Mode.APPLY,
                                entry -> {},
                                line -> {})
                        .await());
    }

    private boolean requiresPreflight() throws Exception {
        return review().problems().getValue().stream()
                .anyMatch(problem -> problem.code() == ProblemCode.CHECKS_PENDING);
    }

    private ReviewViewModel review() throws Exception {
        ConcurrentLinkedQueue<Runnable> ui = new ConcurrentLinkedQueue<>();
        ReviewViewModel model = new ViewModelFactory(adapters)
                .review(
                        new PageContext(
                                draft, Texts.forLocale(Locale.ENGLISH), ui::add, Runnable::run, adapters.clock()),
                        new RecordingNavigator(),
                        () -> Optional.of(Problem.blocking(ProblemCode.CHECKS_PENDING, Map.of())
                                .withField(FieldPath.of("checks"))),
                        Optional::empty);
        model.onEnter();
        while (model.stateProperty().get().phase() != ReviewViewModel.Phase.FINISHED) {
            Runnable next = ui.poll();
            if (next != null) {
                next.run();
            } else {
                Thread.onSpinWait();
            }
        }
        return model;
    }
}
