// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.bootstrap.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.ui.OperationType;
import dev.hearth.ui.clusterimport.ClusterImport;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.cluster.MaintenanceViewModel;
import dev.hearth.ui.page.nodes.clusterimport.ExistingClusterImportViewModel;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.testing.FakeFxThread;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the page of an existing cluster with the real plans and engine on simulated nodes. One thread stands in for the
 * FX thread.
 */
class MaintenanceJourneyIT {
    private final PracticeWorkbench workbench = PracticeWorkbench.create(new FastForwardClock());
    private final FakeFxThread fxThread = new FakeFxThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(
            workbench::check,
            workbench.initialDraft().withPlatform(ClusterDraft.Platform.empty().withScope("control-plane")));
    private final Autosave autosave =
            new Autosave(workbench.clusters(), draft, fxThread, (delay, task) -> () -> {}, problem -> {});
    private final PageContext context =
            new PageContext(workbench, draft, Texts.forLocale(Locale.ENGLISH), fxThread, background, workbench.clock());
    private final ClusterViewModel cluster = new ClusterViewModel(context, (delay, task) -> () -> {}, () -> 0.5);
    private final MaintenanceViewModel maintenance = new MaintenanceViewModel(context, cluster);
    private final BlockingQueue<Boolean> outcomes = new LinkedBlockingQueue<>();
    private final BlockingQueue<PageId> navigations = new LinkedBlockingQueue<>();

    private final RunViewModel run =
            new RunViewModel(workbench, draft, Texts.forLocale(Locale.ENGLISH), workbench.clock(), fxThread);

    @BeforeEach
    void buildCluster() throws Exception {
        for (NodeSpec node : draft.spec().orElseThrow().nodes()) {
            workbench.hosts().pin(node.access(), workbench.hosts().fetchHostKey(node.access()));
        }
        workbench.clusters().create(draft.get());
        autosave.open(draft.get(), Optional.of(draft.get()));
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
                navigations::add);
        assertEquals(
                RunEvent.Outcome.READY,
                workbench
                        .start(
                                workbench.prepare(draft.spec().orElseThrow()),
                                RunEvent.Mode.APPLY,
                                entry -> {},
                                line -> {})
                        .await());
    }

    @AfterEach
    void tearDown() {
        fxThread.run(cluster::onLeave);
        workbench.close();
        fxThread.close();
        background.shutdown();
    }

    private void awaitHealthCheck() {
        fxThread.execute(cluster::onEnter);
        fxThread.await(
                "it was looked at",
                () -> cluster.refreshedAtProperty().getValue().isPresent());
    }

    @Test
    void removesNodeFromClusterAndDraft() throws Exception {
        awaitHealthCheck();
        fxThread.run(() -> maintenance.openAndConfirm(OperationType.REMOVAL, "node3", "node3", true));
        assertTrue(outcomes.take());
        fxThread.await(
                "it is struck here",
                () -> draft.get().nodes().stream()
                        .map(ClusterDraft.Node::name)
                        .toList()
                        .equals(List.of("node1", "node2")));
        assertEquals(
                List.of("node1", "node2"),
                workbench.clusters().load(draft.get().name()).nodes().stream()
                        .map(ClusterDraft.Node::name)
                        .toList());
        assertFalse(fxThread.get(run::onPrimaryAction));
        assertEquals(PageId.CLUSTER, navigations.take());
        awaitHealthCheck();
        assertEquals(2, fxThread.get(() -> draft.spec().orElseThrow().servers().size()));
        assertEquals(List.of(), fxThread.get(() -> cluster.problems().getValue()));
    }

    @Test
    void takesAndRestoresSnapshot() throws Exception {
        awaitHealthCheck();
        fxThread.run(() -> maintenance.openAndConfirm(OperationType.SNAPSHOT, "", "", false));
        assertTrue(outcomes.take());
        fxThread.run(() -> maintenance.openConfirmation(OperationType.SNAPSHOT));
        fxThread.await(
                "they are listed",
                () -> maintenance.snapshotsProperty().getValue().value().isPresent());
        EtcdSnapshot taken = fxThread.get(() -> maintenance
                .snapshotsProperty()
                .getValue()
                .value()
                .orElseThrow()
                .all()
                .getFirst());
        assertEquals(EtcdSnapshot.Origin.HEARTH, taken.origin());
        fxThread.run(() -> maintenance.openAndConfirm(
                OperationType.RESTORE, taken.name(), draft.get().name(), false));
        assertTrue(outcomes.take());
        Instant before =
                fxThread.get(() -> cluster.refreshedAtProperty().getValue().orElseThrow());
        fxThread.run(cluster::onEnter);
        fxThread.await(
                "it was looked at again",
                () -> cluster.refreshedAtProperty()
                        .getValue()
                        .filter(before::isBefore)
                        .isPresent());
        assertEquals(List.of(), fxThread.get(() -> cluster.problems().getValue()));
    }

    @Test
    void importsExistingClusterUnderAnotherName() throws Exception {
        ClusterImport.Imported second = importAsSecond();
        assertEquals(
                List.of(),
                workbench.check(second.draft()).problems().stream()
                        .flatMap(problem -> Optional.ofNullable(problem.field()).stream())
                        .map(FieldPath::path)
                        .toList());
        assertTrue(second.complete());
        assertEquals(
                List.of("node1", "node2", "node3"),
                second.draft().nodes().stream().map(ClusterDraft.Node::name).toList());
        assertEquals(second.draft(), workbench.clusters().load("second"));
    }

    /**
     * Most installers leave the API server at the first server's own IP address. Such a cluster must be shown as
     * healthy too.
     */
    @Test
    void monitorsImportedClusterWithoutVip() throws Exception {
        ObjectRef kubeVip = new ObjectRef("apps/v1", "DaemonSet", "kube-system", "kube-vip-ds");
        workbench
                .homelab()
                .apis()
                .open(
                        "192.168.5.11",
                        workbench
                                .kubeconfigs()
                                .load(workbench.kubeconfig(draft.get().name())))
                .objects()
                .delete(kubeVip);
        ClusterImport.Imported second = importAsSecond();
        assertTrue(second.complete());
        assertEquals("192.168.5.11", second.draft().network().vip());
        fxThread.run(() -> autosave.open(second.draft(), Optional.of(second.draft())));
        awaitHealthCheck();
        fxThread.await(
                "it is healthy",
                () -> workbench.clusters().list().stream()
                        .filter(saved -> saved.name().equals("second"))
                        .flatMap(saved -> saved.lastHealthCheck().stream())
                        .anyMatch(healthCheck -> healthCheck.level() == ClusterHealth.Level.HEALTHY));
        assertEquals(List.of(), fxThread.get(() -> cluster.problems().getValue()));
    }

    /** Imports the cluster through its first server, under another name. */
    private ClusterImport.Imported importAsSecond() throws Exception {
        ExistingClusterImportViewModel adoption = fxThread.get(() -> new ExistingClusterImportViewModel(context));
        BlockingQueue<ClusterImport.Imported> imported = new LinkedBlockingQueue<>();
        ClusterDraft original = draft.get();
        fxThread.run(() -> {
            adoption.arrival().onImported(imported::add);
            adoption.name().textProperty().set("second");
            adoption.nodes()
                    .field("nodes.host")
                    .textProperty()
                    .set(original.nodes().getFirst().host());
            adoption.nodes().field("ssh.user").textProperty().set(original.ssh().user());
            adoption.nodes().field("ssh.login").textProperty().set("password");
            adoption.nodes().field("ssh.password").textProperty().set("practice");
            adoption.nodes().field("ssh.sudo-password").textProperty().set("practice");
            adoption.lookUp();
        });
        fxThread.await("it was asked", () -> !adoption.busyProperty().getValue());
        assertEquals(
                Optional.empty(),
                fxThread.get(() -> adoption.lookupProperty().getValue().problem()));
        fxThread.run(adoption::open);
        return imported.take();
    }

    @Test
    void runsFailoverTestAndUninstallOnRunPage() throws Exception {
        awaitHealthCheck();
        fxThread.run(() -> maintenance.openAndConfirm(OperationType.DRILL, "", "", false));
        assertTrue(outcomes.take());
        fxThread.run(() -> maintenance.openAndConfirm(
                OperationType.UNINSTALL, "", draft.get().name(), false));
        assertTrue(outcomes.take());
        assertFalse(fxThread.get(run::onPrimaryAction));
        assertEquals(PageId.WELCOME, navigations.take());
        assertTrue(workbench.clusters().list().stream()
                .allMatch(saved -> saved.builtAt().isEmpty()));
    }
}
