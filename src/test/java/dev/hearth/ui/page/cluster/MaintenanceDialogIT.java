// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.PageState;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SimulatedCluster;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks the dialogs of maintenance operations, on clusters that are degraded or outdated. */
@ExtendWith(HeadlessToolkit.class)
class MaintenanceDialogIT {
    /** A cluster with two snapshots, whose third node has local volumes and is offline. The tests do not change it. */
    private static SimulatedCluster degraded;

    private static EtcdSnapshot olderSnapshot;

    @BeforeAll
    static void buildDegradedCluster() {
        DashboardFixture fixture = DashboardFixture.built(3);
        olderSnapshot = fixture.takeSnapshot();
        fixture.takeSnapshot();
        fixture.addLocalVolume("node3", "photos", "200Gi");
        fixture.addLocalVolume("node3", "old-wiki", "5Gi");
        fixture.setPower(false, "node3");
        degraded = fixture.cluster;
    }

    @Test
    void listsSnapshotsAndUnreachableServers() {
        PageState state = takeScreenshot(
                "cluster-snapshots",
                OperationType.SNAPSHOT,
                scene -> ((TableView<?>) scene.lookup("#snapshots"))
                        .getSelectionModel()
                        .select(1));
        state.assertShows("snapshots", olderSnapshot.name(), "6.4 MB");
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
        state.assertShows("maintenance-dialog", olderSnapshot.name());
        state.assertShows("maintenance-typed");
        state.assertDisabled("maintenance-go");
    }

    @Test
    void offersEtcdResetWhenLiveDataIsSelectedInsteadOfSnapshot() {
        DashboardFixture withoutQuorum = DashboardFixture.built(2);
        withoutQuorum.setPower(false, "node2");
        takeScreenshot(
                "cluster-restore-now",
                OperationType.RESTORE,
                withoutQuorum,
                scene -> assertEquals(
                        "_Reset etcd",
                        ((Labeled) scene.lookup("#maintenance-go")).getText(),
                        "a cluster reset restores no snapshot"));
    }

    @Test
    void repairStopsAtPreflightFindings() {
        DashboardFixture drifted = DashboardFixture.built(3);
        drifted.homelab.setFault(SimulatedFault.CERTIFICATES_OLD, true);
        drifted.homelab.setFault(SimulatedFault.CLOCK_OFF, true);
        PageState state = takeScreenshot("cluster-repair-preflight", OperationType.REPAIR, drifted, scene -> {
            drifted.completeDryRun();
            ((Button) scene.lookup("#maintenance-go")).fire();
        });
        state.assertShows("maintenance-preflight", "nothing was changed");
        state.assertShows("maintenance-blockers", "clock");
        state.assertEnabled("maintenance-go");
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
        takeScreenshot("cluster-remove-dead", OperationType.REMOVAL, scene -> {
            selectThirdNode(scene);
            assertTrue(
                    ((Labeled) scene.lookup("#maintenance-quorum"))
                            .getText()
                            .startsWith("Currently 0 of 3 servers can fail."),
                    "the offline server counts as failed");
        });
    }

    private static void selectThirdNode(Scene scene) {
        @SuppressWarnings("unchecked")
        ComboBox<String> node = (ComboBox<String>) scene.lookup("#maintenance-node");
        node.setValue("node3");
    }

    private static PageState takeScreenshot(String name, OperationType operation, Consumer<Scene> prepare) {
        return takeScreenshot(name, operation, new DashboardFixture(degraded), prepare);
    }

    /** Takes a screenshot of the dialog. For an operation on a snapshot, the oldest one is selected. */
    private static PageState takeScreenshot(
            String name, OperationType operation, DashboardFixture fixture, Consumer<Scene> prepare) {
        return Screenshots.take(
                name,
                () -> {
                    fixture.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
                    ClusterViewModel cluster = fixture.createViewModel();
                    cluster.onEnter();
                    if (operation != OperationType.SEALING_KEY) {
                        fixture.reportNodes();
                    }
                    MaintenanceViewModel model = fixture.viewModels().maintenance(fixture.context(), cluster);
                    if (operation == OperationType.RESTORE || operation == OperationType.DOWNLOAD) {
                        model.openConfirmation(OperationType.SNAPSHOT);
                        model.selectionProperty()
                                .set(model.snapshotsProperty()
                                        .getValue()
                                        .value()
                                        .orElseThrow()
                                        .all()
                                        .getLast()
                                        .name());
                    }
                    model.openConfirmation(operation);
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
