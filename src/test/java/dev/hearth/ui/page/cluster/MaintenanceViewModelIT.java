// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.AcceptedRemovalRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaintenanceViewModelIT {
    private final List<PreparedPlan> started = new ArrayList<>();
    private FakeMonitoredCluster fake;
    private ClusterViewModel cluster;
    private MaintenanceViewModel model;

    private void openCluster(int servers) {
        openCluster(new FakeMonitoredCluster(servers));
    }

    private void openCluster(FakeMonitoredCluster fakeCluster) {
        fake = fakeCluster;
        cluster = fake.createViewModel(0.5);
        model = new ViewModelFactory(fake.adapters()).maintenance(fake.context(), cluster);
        model.onStart(started::add);
        cluster.onEnter();
    }

    private boolean isReady() {
        return model.readyProperty().getValue();
    }

    private List<ProblemCode> blockers() {
        return model.blockersProperty().getValue().stream().map(Problem::code).toList();
    }

    @Test
    void removalRequiresNodeNameAndAcceptanceOfLowerFaultTolerance() {
        openCluster(3);
        model.openConfirmation(OperationType.REMOVAL);
        assertFalse(isReady());
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertFalse(isReady(), "three servers tolerate one failure, but two tolerate none");
        assertEquals(
                List.of(1, 0),
                List.of(
                        model.quorumChange().orElseThrow().before().faultTolerance(),
                        model.quorumChange().orElseThrow().after().faultTolerance()));
        model.reducedToleranceAcceptedProperty().set(true);
        model.confirmationTextProperty().set("node2");
        assertFalse(isReady());
        model.confirmationTextProperty().set("node3");
        model.confirm();
        assertEquals(
                List.of("removeNode node3 " + new AcceptedRemovalRisks(true, false) + " Optional.empty"), fake.calls);
        assertEquals(
                List.of(OperationType.REMOVAL),
                started.stream().map(PreparedPlan::operation).toList());
        assertEquals(Optional.empty(), model.confirmationProperty().getValue());
    }

    @Test
    void removesOfflineServerWithoutToleranceConfirmation() {
        openCluster(3);
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True", "Unknown");
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertTrue(isReady());
        assertTrue(model.isSelectedNodeOffline(), "the warning about an offline node applies");
        model.selectionProperty().set("node2");
        assertFalse(model.isSelectedNodeOffline());
        model.confirmationTextProperty().set("node2");
        assertFalse(isReady());
    }

    @Test
    void countsOfflineServerAsFailedWhicheverNodeIsRemoved() {
        openCluster(4);
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True", "True", "Unknown");
        model.openConfirmation(OperationType.REMOVAL);
        for (String removed : List.of("node1", "node4")) {
            model.selectionProperty().set(removed);
            MaintenanceViewModel.QuorumChange quorum = model.quorumChange().orElseThrow();
            assertEquals(0, model.remainingTolerance(quorum.before(), ""));
            assertEquals(
                    removed.equals("node4") ? 1 : 0,
                    model.remainingTolerance(quorum.after(), removed),
                    "removing a healthy server does not increase the fault tolerance");
        }
    }

    @Test
    void requiresSeparateVolumeLossAcceptanceForEachNode() {
        openCluster(4);
        fake.volumes = List.of(new LocalVolume(
                "pvc-1", "apps/data", "5Gi", "/var/lib/rancher/k3s/storage/pvc-1", List.of("apps/db-0")));
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertEquals(
                Optional.of(fake.volumes), model.volumesProperty().getValue().value());
        assertFalse(isReady(), "the fault tolerance is unchanged, but the volumes exist only on this node");
        model.volumeLossAcceptedProperty().set(true);
        assertTrue(isReady());
        model.selectionProperty().set("node2");
        model.confirmationTextProperty().set("node2");
        assertFalse(isReady(), "the acceptance applied only to node3");
        model.volumeLossAcceptedProperty().set(true);
        model.confirm();
        assertEquals(
                List.of("removeNode node2 " + new AcceptedRemovalRisks(false, true) + " Optional.empty"), fake.calls);
    }

    @Test
    void defersVolumeCheckToRemovalWhenQueryFails() {
        openCluster(4);
        fake.failure = Optional.of(Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200")));
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertEquals(fake.failure, model.volumesProperty().getValue().problem());
        fake.failure = Optional.empty();
        model.confirm();
        assertEquals(List.of("removeNode node3 " + AcceptedRemovalRisks.NONE + " Optional.empty"), fake.calls);
    }

    @Test
    void refusesToRemoveLastServer() {
        openCluster(1);
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node1");
        model.confirmationTextProperty().set("node1");
        model.reducedToleranceAcceptedProperty().set(true);
        assertEquals(List.of(ProblemCode.LAST_SERVER), blockers());
        assertFalse(isReady());
        model.confirm();
        assertEquals(List.of(), fake.calls);
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(ProblemCode.DRILL_ONE_SERVER), blockers());
    }

    @Test
    void uninstallRequiresClusterName() {
        openCluster(2);
        model.openConfirmation(OperationType.UNINSTALL);
        model.confirmationTextProperty().set("homela");
        model.confirm();
        assertEquals(List.of(), fake.calls);
        model.confirmationTextProperty().set("homelab");
        model.confirm();
        assertEquals(List.of("uninstall"), fake.calls);
        model.openConfirmation(OperationType.UNINSTALL);
        assertEquals("", model.confirmationTextProperty().get(), "the typed confirmation is cleared");
    }

    @Test
    void recoveryKitCheckDoesNotReplaceRecoveryPassphrase() {
        openCluster(2);
        fake.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
        model.openConfirmation(OperationType.KIT_CHECK);
        model.recoveryKitPathProperty().set("/media/stick/old.age");
        model.passphraseProperty().set("of the old copy");
        model.confirm();
        model.openConfirmation(OperationType.KIT_CHECK);
        model.recoveryKitPathProperty().set("/home/me/home.age");
        model.confirm();
        assertEquals(
                List.of(
                        "verifyRecoveryKit /media/stick/old.age " + SecretRef.checkPassphrase(),
                        "verifyRecoveryKit /home/me/home.age " + SecretRef.recoveryPassphrase()),
                fake.calls);
        assertEquals(
                Map.of(
                        SecretRef.recoveryPassphrase(),
                        Secret.of("good"),
                        SecretRef.checkPassphrase(),
                        Secret.of("of the old copy")),
                fake.secrets.snapshot());
    }

    @Test
    void allowsRepairOnlyAfterDriftIsFound() {
        openCluster(2);
        fake.completeDryRun(Map.of());
        model.openConfirmation(OperationType.REPAIR);
        assertFalse(isReady());
        model.cancel();
        cluster.refresh();
        fake.completeDryRun(Map.of("node2/config", FakeMonitoredCluster.drifted("node2/config", "node2")));
        model.openConfirmation(OperationType.REPAIR);
        model.confirm();
        assertEquals(
                List.of(OperationType.REPAIR),
                started.stream().map(PreparedPlan::operation).toList());
    }

    @Test
    void rotatesSealingKeyWithoutDrift() {
        openCluster(2);
        model.openConfirmation(OperationType.SEALING_KEY);
        assertEquals(List.of(ProblemCode.SEALING_KEY_UNPLANNED), blockers());
        openCluster(new FakeMonitoredCluster(2, FakeMonitoredCluster.PLATFORM));
        fake.completeDryRun(Map.of());
        model.openConfirmation(OperationType.SEALING_KEY);
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_MISSING), blockers());
        fake.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
        model.openConfirmation(OperationType.SEALING_KEY);
        model.confirm();
        assertEquals(List.of("rotateSealingKey"), fake.calls);
        assertEquals(
                List.of(OperationType.SEALING_KEY),
                started.stream().map(PreparedPlan::operation).toList());
    }

    private static EtcdSnapshot snapshot(String name, int minutes) {
        return new EtcdSnapshot("node2", name, 6_381_600, ScriptedRun.START.minus(Duration.ofMinutes(minutes)));
    }

    @Test
    void restoreRequiresSnapshotAndClusterName() {
        openCluster(3);
        fake.snapshots = new EtcdSnapshotListing(
                List.of(snapshot("hearth-20261122-115500-node2-1", 5), snapshot("etcd-snapshot-node2-2", 300)),
                Map.of());
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(
                List.of("hearth-20261122-115500-node2-1", "etcd-snapshot-node2-2"),
                model.snapshotsProperty().getValue().value().orElseThrow().all().stream()
                        .map(EtcdSnapshot::name)
                        .toList());
        model.selectionProperty().set("etcd-snapshot-node2-2");
        model.openConfirmation(OperationType.RESTORE);
        assertEquals(Optional.of(snapshot("etcd-snapshot-node2-2", 300)), model.selectedSnapshot());
        model.confirmationTextProperty().set("homela");
        model.confirm();
        assertEquals(List.of(), fake.calls);
        model.confirmationTextProperty().set("homelab");
        model.confirm();
        assertEquals(List.of("restore etcd-snapshot-node2-2"), fake.calls);
        assertEquals(
                List.of(OperationType.RESTORE),
                started.stream().map(PreparedPlan::operation).toList());
        assertEquals(Optional.empty(), model.selectedSnapshot(), "the snapshot selection is cleared");
    }

    @Test
    void listsSnapshotsDespiteUnreachableServerAndResetsSelection() {
        openCluster(3);
        fake.snapshots = new EtcdSnapshotListing(
                List.of(snapshot("by-hand-node2-3", 9)),
                Map.of("node3", Problem.blocking(ProblemCode.SSH_UNREACHABLE, Map.of("host", "192.168.5.13"))));
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(
                1,
                model.snapshotsProperty().getValue().value().orElseThrow().all().size());
        model.selectionProperty().set("by-hand-node2-3");
        model.cancel();
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals("", model.selectionProperty().get());
        model.confirm();
        assertEquals(List.of("takeSnapshot"), fake.calls);
    }

    @Test
    void doesNotListSnapshotsWithoutPassword() {
        openCluster(2);
        fake.completeDryRun(Map.of(
                "node1/connect",
                FakeMonitoredCluster.failed(
                        "node1/connect",
                        Problem.blocking(
                                ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth")))));
        fake.snapshots = new EtcdSnapshotListing(List.of(snapshot("by-hand-node2-3", 9)), Map.of());
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), blockers());
        assertEquals(Optional.empty(), model.snapshotsProperty().getValue().value());
    }

    @Test
    void offersUpgradeUnlessItSkipsMinorVersionOrDowngrades() {
        openCluster(2);
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True");
        assertEquals(Optional.empty(), offeredUpgrade());
        fake.version = "v1.36.1+k3s1";
        fake.reportNodes("True", "True");
        assertEquals(Optional.of(List.of("v1.36.1+k3s1")), offeredUpgrade());
        model.openConfirmation(OperationType.UPGRADE);
        model.confirm();
        assertEquals(List.of("upgrade"), fake.calls);
        assertEquals(
                List.of(OperationType.UPGRADE),
                started.stream().map(PreparedPlan::operation).toList());
        fake.version = "v1.35.9+k3s1";
        fake.reportNodes("True", "True");
        assertEquals(Optional.of(List.of("v1.35.9+k3s1")), offeredUpgrade());
        for (String other : List.of("v1.34.9+k3s1", "v1.36.4+k3s1", "v1.36.2-rc1+k3s1")) {
            fake.version = other;
            fake.reportNodes("True", "True");
            assertEquals(Optional.empty(), offeredUpgrade(), other);
        }
    }

    @Test
    void offersComponentUpgrades() {
        FakeMonitoredCluster newer = new FakeMonitoredCluster(2);
        newer.setNewestKubeVip("v99.0.0");
        openCluster(newer);
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True");
        assertEquals(
                Optional.of(Map.of("kube-vip", "v99.0.0")),
                model.upgradeProperty().getValue().map(UpgradeOffer::components));
        assertEquals(Optional.of(List.of()), offeredUpgrade());
        fake.version = "v1.34.9+k3s1";
        fake.reportNodes("True", "True");
        assertEquals(Optional.of(List.of()), offeredUpgrade(), "k3s stays");
    }

    /**
     * An automatic refresh switches SSH connections to non-interactive mode, in which a rejected password is not
     * retried even if it has since been corrected on the machine.
     */
    @Test
    void pausesAutoRefreshWhileDialogIsOpen() {
        openCluster(2);
        fake.completeDryRun(Map.of());
        model.openConfirmation(OperationType.ADD_NODE);
        assertEquals(List.of(false, true), fake.hosts.attendedCalls);
        fake.advanceTime(Duration.ofSeconds(30));
        assertEquals(1, fake.dryRunListeners.size());
        model.cancel();
        fake.advanceTime(Duration.ofSeconds(30));
        assertEquals(2, fake.dryRunListeners.size());
        assertEquals(List.of(false, true, false), fake.hosts.attendedCalls);
    }

    private Optional<List<String>> offeredUpgrade() {
        return model.upgradeProperty().getValue().map(UpgradeOffer::runningVersions);
    }

    @Test
    void blocksOnMissingPasswordButNotOnWrongOne() {
        openCluster(2);
        fake.completeDryRun(Map.of(
                "node1/connect",
                FakeMonitoredCluster.failed(
                        "node1/connect",
                        Problem.blocking(
                                ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth")))));
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), blockers());
        assertFalse(isReady());
        openCluster(2);
        fake.completeDryRun(Map.of(
                "node1/facts",
                FakeMonitoredCluster.failed(
                        "node1/facts",
                        Problem.blocking(
                                ProblemCode.SUDO_PASSWORD_WRONG, Map.of("host", "192.168.5.11", "user", "hearth")))));
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(), blockers(), "a wrong password does not block, because the correct one may be lost");
    }

    @Test
    void showsPreparationFailureAndAllowsRetry() {
        openCluster(2);
        fake.completeDryRun(Map.of("node2/config", FakeMonitoredCluster.drifted("node2/config", "node2")));
        model.openConfirmation(OperationType.REPAIR);
        fake.failure = Optional.of(Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        model.confirm();
        assertEquals(List.of(ProblemCode.MIRROR_UNREACHABLE), blockers());
        assertEquals(
                Optional.of(OperationType.REPAIR),
                model.confirmationProperty().getValue().map(MaintenanceViewModel.Confirmation::operation));
        assertEquals(List.of(), started);
        fake.failure = Optional.empty();
        model.confirm();
        assertEquals(
                List.of(OperationType.REPAIR),
                started.stream().map(PreparedPlan::operation).toList(),
                "a retry is allowed, because the cause may have been fixed");
    }

    @Test
    void closesConfirmationWhenPageIsLeftOrPlanChanges() {
        openCluster(2);
        List<String> closed = new ArrayList<>();
        List<Runnable> exits = List.of(
                cluster::onLeave, () -> fake.draft.open(ClusterDraft.empty().withName("lab")));
        for (Runnable exit : exits) {
            model.openConfirmation(OperationType.UNINSTALL);
            model.onConfirmationClosed(() -> closed.add("over"));
            model.confirmationTextProperty().set("homelab");
            exit.run();
            assertEquals(Optional.empty(), model.confirmationProperty().getValue());
            model.confirm();
        }
        assertEquals(List.of(), fake.calls);
        assertEquals(List.of("over", "over"), closed);
    }

    @Test
    void doesNotStartPlanOfCancelledConfirmation() {
        openCluster(3);
        List<Runnable> background = new ArrayList<>();
        PageContext slow = new PageContext(
                fake.draft,
                fake.context().texts(),
                Runnable::run,
                background::add,
                fake.context().clock());
        model = new ViewModelFactory(fake.adapters()).maintenance(slow, cluster);
        model.onStart(started::add);
        model.openAndConfirm(OperationType.REMOVAL, "node2", "node2", true);
        model.cancel();
        model.openAndConfirm(OperationType.REMOVAL, "node3", "node3", true);
        Runnable last = background.removeLast();
        background.forEach(Runnable::run);
        assertEquals(List.of(), started);
        last.run();
        assertEquals(
                List.of("removeNode node3 " + new AcceptedRemovalRisks(true, false) + " Optional.empty"), fake.calls);
        assertEquals(1, started.size());
    }
}
