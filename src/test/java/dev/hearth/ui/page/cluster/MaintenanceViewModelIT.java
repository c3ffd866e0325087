// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.Adapters;
import dev.hearth.application.CheckRecoveryKit;
import dev.hearth.application.ManageSnapshots;
import dev.hearth.application.RemoveNode;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.AcceptedRemovalRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaintenanceViewModelIT {
    private final List<PreparedPlan> started = new ArrayList<>();
    /** The arguments of the operations whose plans do not reveal them. */
    private final List<String> calls = new ArrayList<>();

    private DashboardFixture fixture;
    private ClusterViewModel cluster;
    private MaintenanceViewModel model;

    private void openCluster(int servers) {
        openCluster(DashboardFixture.shared(servers));
    }

    private void openCluster(DashboardFixture opened) {
        fixture = opened;
        cluster = fixture.createViewModel();
        model = fixture.viewModels(this::recordingUseCases).maintenance(fixture.context(), cluster);
        model.onStart(started::add);
        cluster.onEnter();
    }

    private DashboardFixture.HeldUseCases recordingUseCases(Adapters adapters) {
        return fixture.new HeldUseCases(adapters) {
            @Override
            public RemoveNode removeNode() {
                return new RemoveNode(ports, adapters.planFiles(), adapters.clusters()) {

                    @Override
                    public PreparedPlan plan(
                            ClusterSpec spec, NodeSpec node, AcceptedRemovalRisks risks, Optional<Path> file)
                            throws ProblemException, InterruptedException {
                        calls.add("removeNode " + node.name() + " " + risks + " " + file);
                        return super.plan(spec, node, risks, file);
                    }
                };
            }

            @Override
            public ManageSnapshots manageSnapshots() {
                return new ManageSnapshots(ports) {
                    @Override
                    public PreparedPlan planRestore(ClusterSpec spec, String snapshot)
                            throws ProblemException, InterruptedException {
                        calls.add("restore " + snapshot);
                        return super.planRestore(spec, snapshot);
                    }
                };
            }

            @Override
            public CheckRecoveryKit checkRecoveryKit() {
                return new CheckRecoveryKit(ports, adapters.recoveryKits(), adapters.secrets(), adapters.clusters()) {
                    @Override
                    public PreparedPlan plan(ClusterSpec spec, Path kit, SecretRef passphrase)
                            throws ProblemException, InterruptedException {
                        calls.add("verifyRecoveryKit " + kit + " " + passphrase);
                        return super.plan(spec, kit, passphrase);
                    }
                };
            }
        };
    }

    /** Returns the operations that were started, as their plans' steps identify them. */
    private List<OperationType> plannedOperations() {
        return started.stream()
                .map(prepared -> new RunEvent.RunStarted(
                        "",
                        RunEvent.Mode.APPLY,
                        prepared.plan().steps().stream()
                                .map(step -> step.info().id())
                                .toList()))
                .map(event -> RecordedRun.listOf(List.of(new JournalEntry(1, fixture.now, event)))
                        .getFirst()
                        .operation())
                .toList();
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
        assertEquals(List.of("removeNode node3 " + new AcceptedRemovalRisks(true, false) + " Optional.empty"), calls);
        assertEquals(
                List.of(OperationType.REMOVAL),
                started.stream().map(PreparedPlan::operation).toList());
        assertEquals(Optional.empty(), model.confirmationProperty().getValue());
    }

    @Test
    void removesOfflineServerWithoutToleranceConfirmation() {
        openCluster(DashboardFixture.built(3));
        fixture.completeDryRun();
        fixture.setPower(false, "node3");
        fixture.reportNodes();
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
        openCluster(DashboardFixture.built(4));
        fixture.completeDryRun();
        fixture.setPower(false, "node4");
        fixture.reportNodes();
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
        openCluster(DashboardFixture.built(4));
        fixture.addLocalVolume("node2", "wiki", "1Gi");
        fixture.addLocalVolume("node3", "data", "5Gi");
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertEquals(
                List.of("apps/data"),
                model.volumesProperty().getValue().value().orElseThrow().stream()
                        .map(LocalVolume::claim)
                        .toList());
        assertFalse(isReady(), "the fault tolerance is unchanged, but the volumes exist only on this node");
        model.volumeLossAcceptedProperty().set(true);
        assertTrue(isReady());
        model.selectionProperty().set("node2");
        model.confirmationTextProperty().set("node2");
        assertFalse(isReady(), "the acceptance applied only to node3");
        model.volumeLossAcceptedProperty().set(true);
        model.confirm();
        assertEquals(List.of("removeNode node2 " + new AcceptedRemovalRisks(false, true) + " Optional.empty"), calls);
    }

    @Test
    void defersVolumeCheckToRemovalWhenQueryFails() {
        openCluster(DashboardFixture.planned(4, plan -> plan));

        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node3");
        model.confirmationTextProperty().set("node3");
        assertTrue(model.volumesProperty().getValue().problem().isPresent(), "no API server is running");

        model.confirm();
        assertEquals(List.of("removeNode node3 " + AcceptedRemovalRisks.NONE + " Optional.empty"), calls);
    }

    @Test
    void refusesToRemoveLastServer() {
        openCluster(DashboardFixture.planned(1, plan -> plan));
        model.openConfirmation(OperationType.REMOVAL);
        model.selectionProperty().set("node1");
        model.confirmationTextProperty().set("node1");
        model.reducedToleranceAcceptedProperty().set(true);
        assertEquals(List.of(ProblemCode.LAST_SERVER), blockers());
        assertFalse(isReady());
        model.confirm();
        assertEquals(List.of(), started);
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(ProblemCode.DRILL_ONE_SERVER), blockers());
    }

    @Test
    void uninstallRequiresClusterName() {
        openCluster(3);
        model.openConfirmation(OperationType.UNINSTALL);
        model.confirmationTextProperty().set("practic");
        model.confirm();
        assertEquals(List.of(), started);
        model.confirmationTextProperty().set("practice");
        model.confirm();
        assertEquals(List.of(OperationType.UNINSTALL), plannedOperations());
        model.openConfirmation(OperationType.UNINSTALL);
        assertEquals("", model.confirmationTextProperty().get(), "the typed confirmation is cleared");
    }

    @Test
    void recoveryKitCheckDoesNotReplaceRecoveryPassphrase() {
        openCluster(DashboardFixture.planned(3, plan -> plan));
        fixture.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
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
                calls);
        assertEquals(
                Map.of(
                        SecretRef.recoveryPassphrase(),
                        Secret.of("good"),
                        SecretRef.checkPassphrase(),
                        Secret.of("of the old copy")),
                fixture.secrets.snapshot());
    }

    @Test
    void allowsRepairOnlyAfterDriftIsFound() {
        openCluster(DashboardFixture.built(1));
        fixture.completeDryRun();
        model.openConfirmation(OperationType.REPAIR);
        assertFalse(isReady());
        model.cancel();
        cluster.refresh();
        fixture.homelab.setFault(SimulatedFault.CERTIFICATES_OLD, true);
        fixture.completeDryRun();
        model.openConfirmation(OperationType.REPAIR);
        model.confirm();
        assertEquals(
                List.of(OperationType.REPAIR),
                started.stream().map(PreparedPlan::operation).toList());
    }

    @Test
    void refusesRepairAndNewSealingKeyWhenKitCannotBeOpened() throws Exception {
        openCluster(DashboardFixture.planned(1, plan -> plan));
        Path kit = Path.of(Objects.requireNonNull(fixture.cluster.spec().platform())
                .recovery()
                .file());
        fixture.cluster
                .adapters
                .recoveryKits()
                .write(kit, Secret.of("right"), Map.of("plan.yaml", Secret.of("name: home")));
        fixture.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("wrong"));
        fixture.completeDryRun();
        for (OperationType operation : List.of(OperationType.REPAIR, OperationType.SEALING_KEY)) {
            model.openAndConfirm(operation, "", "", false);
            assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_WRONG), blockers(), operation.id());
        }
        assertEquals(List.of(), started);
    }

    @Test
    void rotatesSealingKeyWithoutDrift() {
        openCluster(3);
        model.openConfirmation(OperationType.SEALING_KEY);
        assertEquals(List.of(ProblemCode.SEALING_KEY_UNPLANNED), blockers());
        openCluster(DashboardFixture.planned(2, plan -> plan));
        model.openConfirmation(OperationType.SEALING_KEY);
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_MISSING), blockers());
        fixture.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
        model.openConfirmation(OperationType.SEALING_KEY);
        model.confirm();
        assertNotEquals(
                fixture.dryRuns.getLast().plan().plan().fingerprint(),
                started.getFirst().plan().fingerprint(),
                "the plan is not the build plan");
        assertEquals(
                List.of(OperationType.SEALING_KEY),
                started.stream().map(PreparedPlan::operation).toList());
    }

    @Test
    void restoreRequiresSnapshotAndClusterName() {
        openCluster(DashboardFixture.built(1));
        EtcdSnapshot older = fixture.takeSnapshot();
        EtcdSnapshot newer = fixture.takeSnapshot();
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(
                List.of(newer.name(), older.name()),
                model.snapshotsProperty().getValue().value().orElseThrow().all().stream()
                        .map(EtcdSnapshot::name)
                        .toList());
        model.selectionProperty().set(older.name());
        model.openConfirmation(OperationType.RESTORE);
        assertEquals(Optional.of(older), model.selectedSnapshot());
        model.confirmationTextProperty().set("practic");
        model.confirm();
        assertEquals(List.of(), started);
        model.confirmationTextProperty().set("practice");
        model.confirm();
        assertEquals(List.of("restore " + older.name()), calls);
        assertEquals(
                List.of(OperationType.RESTORE),
                started.stream().map(PreparedPlan::operation).toList());
        assertEquals(Optional.empty(), model.selectedSnapshot(), "the snapshot selection is cleared");
    }

    @Test
    void listsSnapshotsDespiteUnreachableServerAndResetsSelection() {
        openCluster(DashboardFixture.built(3));
        EtcdSnapshot snapshot = fixture.takeSnapshot();
        fixture.setPower(false, "node3");
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(
                1,
                model.snapshotsProperty().getValue().value().orElseThrow().all().size());
        model.selectionProperty().set(snapshot.name());
        model.cancel();
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals("", model.selectionProperty().get());
        model.confirm();
        assertEquals(List.of(OperationType.SNAPSHOT), plannedOperations());
    }

    @Test
    void doesNotListSnapshotsWithoutPassword() {
        openCluster(3);
        fixture.hosts.forgetPassword("192.168.5.11");
        fixture.completeDryRun();
        model.openConfirmation(OperationType.SNAPSHOT);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), blockers());
        assertEquals(Optional.empty(), model.snapshotsProperty().getValue().value());
    }

    @Test
    void offersUpgradeUnlessItSkipsMinorVersionOrDowngrades() {
        DashboardFixture built = DashboardFixture.built(1);
        built.pinK3sRelease();
        built.installK3s("v1.36.3+k3s1");
        openCluster(built);
        fixture.reportNodes();
        assertEquals(Optional.empty(), offeredUpgrade());
        fixture.installK3s("v1.36.1+k3s1");
        fixture.reportNodes();
        assertEquals(Optional.of(List.of("v1.36.1+k3s1")), offeredUpgrade());
        model.openConfirmation(OperationType.UPGRADE);
        model.confirm();
        assertEquals(List.of(OperationType.UPGRADE), plannedOperations());
        assertEquals(
                List.of(OperationType.UPGRADE),
                started.stream().map(PreparedPlan::operation).toList());
        fixture.installK3s("v1.35.9+k3s1");
        fixture.reportNodes();
        assertEquals(Optional.of(List.of("v1.35.9+k3s1")), offeredUpgrade());
        for (String other : List.of("v1.34.9+k3s1", "v1.36.4+k3s1", "v1.36.2-rc1+k3s1")) {
            fixture.installK3s(other);
            fixture.reportNodes();
            assertEquals(Optional.empty(), offeredUpgrade(), other);
        }
    }

    @Test
    void offersComponentUpgrades() {
        DashboardFixture built = DashboardFixture.built(1);
        built.pinK3sRelease();
        built.installK3s("v1.36.3+k3s1");
        built.bundleKubeVip("v99.0.0");
        openCluster(built);
        fixture.reportNodes();
        assertEquals(
                Optional.of(Map.of("kube-vip", "v99.0.0")),
                model.upgradeProperty().getValue().map(UpgradeOffer::components));
        assertEquals(Optional.of(List.of()), offeredUpgrade());
        fixture.installK3s("v1.34.9+k3s1");
        fixture.reportNodes();
        assertEquals(Optional.of(List.of()), offeredUpgrade(), "k3s stays");
    }

    /**
     * An automatic refresh switches SSH connections to non-interactive mode, in which a rejected password is not
     * retried even if it has since been corrected on the machine.
     */
    @Test
    void pausesAutoRefreshWhileDialogIsOpen() {
        openCluster(3);
        fixture.completeDryRun();
        model.openConfirmation(OperationType.ADD_NODE);
        fixture.advanceTime(Duration.ofSeconds(30));
        assertEquals(1, fixture.dryRuns.size());
        assertEquals(
                List.of(false, true),
                fixture.hosts.interactiveCalls,
                "neither a dry run nor a health poll has ended interactive mode");
        model.cancel();
        fixture.advanceTime(Duration.ofSeconds(30));
        assertEquals(2, fixture.dryRuns.size());
        assertFalse(fixture.hosts.interactiveCalls.getLast());
    }

    private Optional<List<String>> offeredUpgrade() {
        return model.upgradeProperty().getValue().map(UpgradeOffer::runningVersions);
    }

    @Test
    void blocksOnMissingPasswordButNotOnWrongOne() {
        openCluster(3);
        fixture.hosts.forgetPassword("192.168.5.11");
        fixture.completeDryRun();
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), blockers());
        assertFalse(isReady());
        openCluster(DashboardFixture.built(2));
        fixture.homelab.setFault(SimulatedFault.WRONG_SUDO_PASSWORD, true);
        fixture.completeDryRun();
        assertFalse(cluster.secretPromptsProperty().getValue().isEmpty());
        model.openConfirmation(OperationType.FAILOVER_TEST);
        assertEquals(List.of(), blockers(), "a wrong password does not block, because the correct one may be lost");
    }

    @Test
    void showsPreparationFailureAndAllowsRetry() {
        openCluster(DashboardFixture.built(1));
        fixture.homelab.setFault(SimulatedFault.CERTIFICATES_OLD, true);
        fixture.completeDryRun();
        model.openConfirmation(OperationType.REPAIR);
        fixture.releasesProblem =
                Optional.of(Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        model.confirm();
        assertEquals(List.of(ProblemCode.MIRROR_UNREACHABLE), blockers());
        assertEquals(
                Optional.of(OperationType.REPAIR),
                model.confirmationProperty().getValue().map(MaintenanceViewModel.Confirmation::operation));
        assertEquals(List.of(), started);
        fixture.releasesProblem = Optional.empty();
        model.confirm();
        assertEquals(
                List.of(OperationType.REPAIR),
                started.stream().map(PreparedPlan::operation).toList(),
                "a retry is allowed, because the cause may have been fixed");
    }

    @Test
    void closesConfirmationWhenPageIsLeftOrPlanChanges() {
        openCluster(3);
        List<String> closed = new ArrayList<>();
        List<Runnable> exits = List.of(
                cluster::onLeave, () -> fixture.draft.open(ClusterDraft.empty().withName("lab")));
        for (Runnable exit : exits) {
            model.openConfirmation(OperationType.UNINSTALL);
            model.onConfirmationClosed(() -> closed.add("over"));
            model.confirmationTextProperty().set("practice");
            exit.run();
            assertEquals(Optional.empty(), model.confirmationProperty().getValue());
            model.confirm();
        }
        assertEquals(List.of(), started);
        assertEquals(List.of("over", "over"), closed);
    }

    @Test
    void doesNotStartPlanOfCancelledConfirmation() {
        openCluster(3);
        List<Runnable> background = new ArrayList<>();
        PageContext slow = new PageContext(
                fixture.draft,
                fixture.context().texts(),
                Runnable::run,
                background::add,
                fixture.context().clock());
        model = fixture.viewModels(this::recordingUseCases).maintenance(slow, cluster);
        model.onStart(started::add);
        model.openAndConfirm(OperationType.REMOVAL, "node2", "node2", true);
        model.cancel();
        model.openAndConfirm(OperationType.REMOVAL, "node3", "node3", true);
        Runnable last = background.removeLast();
        background.forEach(Runnable::run);
        assertEquals(List.of(), started);
        last.run();
        assertEquals(List.of("removeNode node3 " + new AcceptedRemovalRisks(true, false) + " Optional.empty"), calls);
        assertEquals(1, started.size());
    }
}
