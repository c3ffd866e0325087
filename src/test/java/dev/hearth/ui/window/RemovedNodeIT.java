// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.bootstrap.PracticeWorkbench;
import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.ui.OperationType;
import dev.hearth.ui.Workbench.PreparedPlan;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.cluster.MaintenanceViewModel;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.testing.FakeFxThread;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that a window whose plan still contains a removed node does not join that node again. */
class RemovedNodeIT {
    private final PracticeWorkbench workbench = PracticeWorkbench.create(new FastForwardClock());
    private final FakeFxThread fxThread = new FakeFxThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(workbench::check, ClusterDraft.empty());
    private final Autosave autosave =
            new Autosave(workbench.clusters(), draft, fxThread, (delay, task) -> () -> {}, problem -> {});
    private final PageContext context =
            new PageContext(workbench, draft, Texts.forLocale(Locale.ENGLISH), fxThread, background, workbench.clock());
    private final ClusterViewModel cluster = new ClusterViewModel(context, (delay, task) -> () -> {}, () -> 0.5);
    private final MaintenanceViewModel maintenance = new MaintenanceViewModel(context, cluster);
    private final RunViewModel run =
            new RunViewModel(workbench, draft, Texts.forLocale(Locale.ENGLISH), workbench.clock(), fxThread);
    private final BlockingQueue<Boolean> outcomes = new LinkedBlockingQueue<>();

    /** Builds the cluster and opens its page. */
    private ClusterSpec buildAndOpenCluster() throws Exception {
        ClusterDraft first = workbench
                .initialDraft()
                .withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"));
        ClusterDraft.Node fourth = new ClusterDraft.Node("node4", "192.168.5.14", "", "", "", ClusterDraft.Ssh.empty());
        ClusterDraft plan = first.withNodes(
                Stream.concat(first.nodes().stream(), Stream.of(fourth)).toList());
        ClusterSpec spec = workbench.check(plan).spec();
        for (NodeSpec node : spec.nodes()) {
            workbench.hosts().pin(node.access(), workbench.hosts().fetchHostKey(node.access()));
        }
        workbench.clusters().create(plan);
        assertEquals(
                RunEvent.Outcome.READY,
                workbench
                        .start(workbench.prepare(spec), RunEvent.Mode.APPLY, entry -> {}, line -> {})
                        .await());
        maintenance.onStart(prepared -> {
            draft.preparedProperty().set(Optional.of(prepared));
            cluster.onLeave();
            run.onEnter();
        });
        run.setOperationHandlers(
                (prepared, succeeded) -> {
                    maintenance.onRunEnded();
                    outcomes.add(succeeded);
                },
                page -> {});
        fxThread.run(() -> autosave.open(plan, Optional.of(plan)));
        fxThread.execute(cluster::onEnter);
        fxThread.await(
                "it was looked at",
                () -> cluster.refreshedAtProperty().getValue().isPresent());
        return spec;
    }

    @AfterEach
    void tearDown() {
        fxThread.run(cluster::onLeave);
        workbench.close();
        fxThread.close();
        background.shutdown();
    }

    private void assertDraftReloaded() throws Exception {
        fxThread.await(
                "the window has the plan that is stored",
                () -> names(draft.get()).equals(List.of("node1", "node2", "node4")));
        autosave.flush();
        assertEquals(
                List.of("node1", "node2", "node4"),
                names(workbench.clusters().load(draft.get().name())));
    }

    private static List<String> names(ClusterDraft clusterDraft) {
        return clusterDraft.nodes().stream().map(ClusterDraft.Node::name).toList();
    }

    @Test
    void reloadsDraftAndRejectsStalePlanAfterRemovalByCli() throws Exception {
        ClusterSpec spec = buildAndOpenCluster();
        PreparedPlan older = workbench.operations().repair(spec);
        fxThread.run(() -> {
            draft.preparedProperty().set(Optional.of(older));
            run.preload(older);
        });
        PreparedPlan removal = workbench
                .operations()
                .removeNode(spec, spec.nodes().get(2), new AcceptedRisks(true, false), Optional.empty());
        assertEquals(
                RunEvent.Outcome.READY,
                workbench
                        .start(removal, RunEvent.Mode.APPLY, entry -> {}, line -> {})
                        .await());
        fxThread.run(() -> {
            run.onEnter();
            assertFalse(run.isRunning());
            run.retry();
            assertFalse(run.isRunning());
        });
        assertDraftReloaded();
    }

    @Test
    void reloadsDraftWhenRemovalFailsAfterNodeLeft() throws Exception {
        buildAndOpenCluster();
        workbench.homelab().setPower("node4", false);
        fxThread.run(() -> maintenance.openAndConfirm(OperationType.REMOVAL, "node3", "node3", true));
        assertFalse(outcomes.take());
        assertDraftReloaded();
    }
}
