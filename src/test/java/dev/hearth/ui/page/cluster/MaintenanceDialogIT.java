// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.Adapters;
import dev.hearth.application.ManageSnapshots;
import dev.hearth.application.RemoveNode;
import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.PageState;
import dev.hearth.ui.testing.Screenshots;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks the dialogs in situations that Practice mode does not offer: old snapshots and an outdated k3s. */
@ExtendWith(HeadlessToolkit.class)
class MaintenanceDialogIT {
    private static final List<EtcdSnapshot> SNAPSHOTS = List.of(
            snapshot("node1", "hearth-20261122-114800-node1-1795347480", 12),
            snapshot("node2", "etcd-snapshot-node2-1795348800", 720),
            snapshot("node1", "etcd-snapshot-node1-1795348802", 720),
            snapshot("node1", "before-the-move-node1-1795003200", 4320));

    private static EtcdSnapshot snapshot(String node, String name, int minutes) {
        return new EtcdSnapshot(node, name, 6_381_600, ScriptedRun.START.minus(Duration.ofMinutes(minutes)));
    }

    @Test
    void listsSnapshotsAndUnreachableServers() {
        PageState state = takeScreenshot(
                "cluster-snapshots",
                OperationType.SNAPSHOT,
                scene -> ((TableView<?>) scene.lookup("#snapshots"))
                        .getSelectionModel()
                        .select(1));
        state.assertShows("snapshots", "before-the-move-node1-1795003200", "6.4 MB");
        state.assertShows("snapshots-unavailable", "192.168.5.13");
        state.assertEnabled("snapshot-restore");
    }

    @Test
    void snapshotFileDialogsSayThatVolumeDataIsNotIncluded() {
        PageState download = takeScreenshot("cluster-download", OperationType.DOWNLOAD, scene -> {});
        download.assertShows("maintenance-dialog", "Volume data is not included");
        download.assertEnabled("maintenance-go");

        PageState restore = takeScreenshot("cluster-restore-file", OperationType.RESTORE_FILE, scene -> {});
        restore.assertShows("maintenance-dialog", "Volume data is not included");
        restore.assertDisabled("maintenance-go");
    }

    @Test
    void restoreRequiresTypedConfirmation() {
        PageState state = takeScreenshot("cluster-restore", OperationType.RESTORE, scene -> {});
        state.assertShows("maintenance-dialog", "etcd-snapshot-node2-1795348800");
        state.assertShows("maintenance-typed");
        state.assertDisabled("maintenance-go");
    }

    @Test
    void offersEtcdResetWhenLiveDataIsSelectedInsteadOfSnapshot() {
        takeScreenshot(
                "cluster-restore-now",
                OperationType.RESTORE,
                withThirdNodeOffline(),
                List.of(snapshot("node1", EtcdSnapshot.currentStateName("node1"), 0)),
                scene -> assertEquals(
                        "_Reset etcd",
                        ((Labeled) scene.lookup("#maintenance-go")).getText(),
                        "a cluster reset restores no snapshot"));
    }

    @Test
    void upgradeListsVersionOfEachNode() {
        DashboardFixture outdated = DashboardFixture.built(3);
        outdated.pinK3sRelease();
        outdated.installK3s("v1.36.1+k3s1");
        outdated.bundleKubeVip("v99.0.0");
        PageState state = takeScreenshot("cluster-upgrade", OperationType.UPGRADE, outdated, scene -> {});
        state.assertShows("maintenance-versions", "node1", "node2", "node3", "v1.36.1+k3s1", "kube-vip v99.0.0");
        state.assertEnabled("maintenance-go");
    }

    @Test
    void sealingKeyRotationNeedsNoTypedConfirmation() {
        PageState state = takeScreenshot(
                "cluster-sealing-key",
                OperationType.SEALING_KEY,
                DashboardFixture.planned(3, plan -> plan),
                scene -> {});
        state.assertHidden("maintenance-typed");
        state.assertEnabled("maintenance-go");
    }

    @Test
    void removalListsLocalVolumesThatWillBeLost() {
        PageState state =
                takeScreenshot("cluster-remove-volumes", OperationType.REMOVAL, MaintenanceDialogIT::selectThirdNode);
        state.assertShows("maintenance-volumes-list", "apps/photos", "200Gi", "apps/old-wiki");
        state.assertShows("maintenance-losing");
        state.assertDisabled("maintenance-go");
    }

    @Test
    void removalCountsOfflineNodeAsFailed() {
        takeScreenshot("cluster-remove-dead", OperationType.REMOVAL, withThirdNodeOffline(), scene -> {
            selectThirdNode(scene);
            assertTrue(
                    ((Labeled) scene.lookup("#maintenance-quorum"))
                            .getText()
                            .startsWith("Currently 0 of 3 servers can fail."),
                    "the offline server counts as failed");
        });
    }

    private static DashboardFixture withThirdNodeOffline() {
        DashboardFixture fixture = DashboardFixture.built(3);
        fixture.setPower(false, "node3");
        return fixture;
    }

    /** Stubs the two queries for data that the simulator does not have: scheduled snapshots and local volumes. */
    private static DashboardFixture.HeldUseCases withSampleData(
            DashboardFixture fixture, Adapters adapters, List<EtcdSnapshot> snapshots) {
        return fixture.new HeldUseCases(adapters) {
            @Override
            public ManageSnapshots manageSnapshots() {
                return new ManageSnapshots(ports) {
                    @Override
                    public EtcdSnapshotListing list(ClusterSpec spec) {
                        return new EtcdSnapshotListing(
                                snapshots,
                                Map.of(
                                        "node3",
                                        Problem.blocking(
                                                ProblemCode.SSH_UNREACHABLE,
                                                Map.of("host", "192.168.5.13", "port", "22"))));
                    }
                };
            }

            @Override
            public RemoveNode removeNode() {
                return new RemoveNode(ports, adapters.planFiles(), adapters.clusters()) {
                    @Override
                    public List<LocalVolume> localVolumes(ClusterSpec spec, NodeSpec node) {
                        return List.of(
                                new LocalVolume(
                                        "pvc-1",
                                        "apps/photos",
                                        "200Gi",
                                        "/var/lib/rancher/k3s/storage/pvc-1",
                                        List.of("apps/photos-0")),
                                new LocalVolume(
                                        "pvc-2",
                                        "apps/old-wiki",
                                        "5Gi",
                                        "/var/lib/rancher/k3s/storage/pvc-2",
                                        List.of()));
                    }
                };
            }
        };
    }

    private static void selectThirdNode(Scene scene) {
        @SuppressWarnings("unchecked")
        ComboBox<String> node = (ComboBox<String>) scene.lookup("#maintenance-node");
        node.setValue("node3");
    }

    private static PageState takeScreenshot(String name, OperationType operation, Consumer<Scene> prepare) {
        return takeScreenshot(name, operation, DashboardFixture.shared(3), prepare);
    }

    private static PageState takeScreenshot(
            String name, OperationType operation, DashboardFixture fixture, Consumer<Scene> prepare) {
        return takeScreenshot(name, operation, fixture, SNAPSHOTS, prepare);
    }

    /**
     * Takes a screenshot of the dialog.
     *
     * @param snapshots the available snapshots; the second one, or the only one, is selected
     */
    private static PageState takeScreenshot(
            String name,
            OperationType operation,
            DashboardFixture fixture,
            List<EtcdSnapshot> snapshots,
            Consumer<Scene> prepare) {
        return Screenshots.take(
                name,
                () -> {
                    fixture.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
                    ClusterViewModel cluster = fixture.createViewModel();
                    cluster.onEnter();
                    if (operation != OperationType.SEALING_KEY) {
                        fixture.reportNodes();
                    }
                    MaintenanceViewModel model = fixture.viewModels(
                                    adapters -> withSampleData(fixture, adapters, snapshots))
                            .maintenance(fixture.context(), cluster);
                    model.openConfirmation(OperationType.SNAPSHOT);
                    if (operation != OperationType.SNAPSHOT) {
                        model.selectionProperty()
                                .set(snapshots
                                        .get(Math.min(1, snapshots.size() - 1))
                                        .name());
                        model.openConfirmation(operation);
                    }
                    DialogOverlay page = new DialogOverlay(new Pane());
                    page.getStyleClass().add("h-page");
                    page.show(MaintenanceDialog.of(
                            operation,
                            model,
                            fixture.viewModels().changedHostKey(fixture.context()),
                            new FakeDesktopIntegration(),
                            fixture.cluster.spec()));
                    return page;
                },
                Screenshots.WIDTH,
                Screenshots.HEIGHT,
                scene -> {
                    prepare.accept(scene);
                    // Move the focus away from the text field, because its caret blinks.
                    scene.lookup("#maintenance-cancel").requestFocus();
                    assertEquals(List.of(), AccessibilityCheck.findViolations(scene.getRoot()));
                });
    }
}
