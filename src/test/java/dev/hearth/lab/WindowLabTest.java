// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.AppFolders;
import dev.hearth.bootstrap.RealAdapters;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.WizardTour;
import dev.hearth.ui.wizard.PageId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drives the UI with the keyboard against empty lab nodes: plans, checks and builds a cluster, restores a snapshot, and
 * then imports the cluster into a second Hearth installation. Runs on the lab's workstation.
 */
@Tag("desk")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(HeadlessToolkit.class)
class WindowLabTest {
    @TempDir
    Path folder;

    private AppFixture desk;
    private KeyboardDriver keys;
    private WizardTour tour;

    @Test
    @Order(1)
    void buildsClusterAndRestoresSnapshot() throws Exception {
        Path draft =
                Files.writeString(folder.resolve("draft.yaml"), "schema: 1\nname: home\n" + PlanFile.releasesSection());
        withInstallation("first", () -> {
            Fx.run(() -> desk.window().session().open(draft));
            fillNetworkPage();
            fillNodesPage();
            fillPlatformPages();
            long start = System.nanoTime();
            buildCluster();
            Lab.report("build in the UI", Lab.secondsSince(start));
            assertHealthy("3 of 3 members healthy");
            takeAndRestoreSnapshot();
        });
    }

    /** Imports the cluster that the first test built. */
    @Test
    @Order(2)
    void secondInstallationImportsCluster() {
        withInstallation("second", this::importCluster);
    }

    private void withInstallation(String home, Runnable scenario) {
        Path root = folder.resolve(home);
        AppFolders folders = new AppFolders(
                root.resolve("config"), root.resolve("data"), root.resolve("cache"), root.resolve("state"));
        try (AppFixture opened = AppFixture.withRealTime(
                        new RealAdapters(folders, Map.of(), root), Texts.forLocale(Locale.ENGLISH));
                WizardTour startedTour = new WizardTour(opened)) {
            desk = opened;
            keys = opened.keyboard;
            tour = startedTour;
            scenario.run();
        }
    }

    private void fillNetworkPage() {
        tour.awaitPage(PageId.NETWORK, "name");
        keys.tabTo("network-subnet").replaceText("192.168.5.0/24");
        keys.tabTo("network-gateway").replaceText("192.168.5.1");
        keys.tabTo("network-dns").replaceText("192.168.5.1");
        keys.tabTo("network-dhcp").replaceText("192.168.5.100-192.168.5.150");
        keys.tabTo("network-vip").replaceText("192.168.5.200");
        keys.tabTo("network-pool").replaceText("192.168.5.201-192.168.5.220");
        keys.tabTo("network-traefik").replaceText("192.168.5.201");
        scanNetwork();
        advanceTo(PageId.NODES);
    }

    /**
     * Runs the network scan. No node is configured yet, so only this computer scans. The scan does not find the
     * gateway, because this computer is the gateway and does not probe itself.
     */
    private void scanNetwork() {
        long start = System.nanoTime();
        keys.tabTo("look").press(KeyCode.ENTER);
        await("the network scan", () -> text("look-said").startsWith("Found "));
        Lab.report("network scan in the UI", Lab.secondsSince(start));
        NetworkScanResult seen =
                desk.window().session().draft().occupancyProperty().get();
        for (String node : List.of("192.168.5.11", "192.168.5.12", "192.168.5.13")) {
            DiscoveredDevice device = seen.findDevice(Ipv4.of(node))
                    .orElseThrow(() -> new AssertionError(node + " was not found: " + seen));
            assertFalse(device.mac().isEmpty() && device.name().isEmpty(), device::toString);
        }
        assertTrue(text("look-said").contains(String.valueOf(seen.devices().size())), () -> text("look-said"));
    }

    private void fillNodesPage() {
        for (int i = 1; i <= 3; i++) {
            keys.tabTo("node-table").press(KeyCode.HOME);
            for (int down = 1; down < i; down++) {
                keys.press(KeyCode.DOWN);
            }
            keys.tabTo("nodes-host").replaceText("192.168.5.1" + i);
        }
        enterSshLogin();
        keys.tabTo("next").press(KeyCode.ENTER);
        trustHostKeys();
        await(
                "the preflight checks",
                () -> desk.window().session().nodes().preflight().isResultCurrent());
        acceptContainerWarnings();
        advanceTo(PageId.CERTIFICATES);
    }

    private void enterSshLogin() {
        keys.tabTo("ssh-user").replaceText("homelab");
        keys.tabTo("ssh-key").replaceText(Lab.SSH_KEY.toString());
        keys.tabTo("ssh-sudo-secret").type(Lab.SUDO_PASSWORD);
    }

    private void trustHostKeys() {
        await("the host key dialog", () -> exists("host-key-dialog"));
        keys.tabTo("host-key-trust").press(KeyCode.ENTER);
    }

    /**
     * Accepts the preflight warnings that arise because containers have no kernel or clock of their own. No other
     * preflight check may fail.
     */
    private void acceptContainerWarnings() {
        List<String> checks = Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"))
                ? List.of("os-virt", "time-sync")
                : List.of("os-virt", "os-cgroupv1", "time-sync");
        for (String check : checks) {
            String checkBoxId = Fx.get(() -> desk.scene().getRoot().lookupAll(".check-box").stream()
                    .map(Node::getId)
                    .filter(id -> id != null && id.contains(check))
                    .findFirst()
                    .orElseThrow());
            keys.tabTo(checkBoxId).press(KeyCode.SPACE);
        }
        assertEquals(0, tour.problemCount());
    }

    /** Keeps the defaults: a private CA and no Git repository. */
    private void fillPlatformPages() {
        advanceTo(PageId.GIT);
        advanceTo(PageId.RECOVERY);
        keys.tabTo("recovery-file").replaceText(folder.resolve("home.kit.age").toString());
        keys.tabTo("recovery-passphrase").type("lantern-orbit-mussel-thirteen");
        keys.tabTo("recovery-repeat").type("lantern-orbit-mussel-thirteen");
        keys.tabTo("recovery-kept-at").type("a drawer");
    }

    private void buildCluster() {
        advanceTo(PageId.REVIEW);
        await("the dry run", () -> text("review-age").contains("now"));
        assertEquals(0, tour.problemCount());
        advanceTo(PageId.RUN);
        await("the build to finish", () -> {
            assertFalse(isVisible("run-retry"), () -> text("run-outcome"));
            return text("next").contains("summary");
        });
        advanceTo(PageId.DONE);
        await("the verification summary", () -> exists("done-proved"));
        String summary = text("done-proved");
        assertEquals(summary.replaceAll(".* ", ""), summary.replaceAll(" .*", ""), summary);
        advanceTo(PageId.CLUSTER);
    }

    private void assertHealthy(String quorumText) {
        await(
                "the health check",
                () -> text("cluster-headline").contains("Healthy")
                        && text("cluster-age").startsWith("Updated"));
        await(
                "the k3s card to be healthy",
                () -> Fx.get(() -> desk.scene().lookup("#component-k3s").getAccessibleText())
                        .startsWith("k3s, Healthy"));
        assertTrue(
                Fx.get(() -> desk.scene().getRoot().lookupAll(".label").stream()
                        .anyMatch(label -> ((Labeled) label).getText().contains(quorumText))),
                quorumText);
    }

    /** An object that is created after the snapshot must be gone after the restore. */
    private void takeAndRestoreSnapshot() {
        keys.tabTo("cluster-snapshot").press(KeyCode.ENTER);
        await("the snapshot dialog", () -> exists("aftercare-dialog"));
        keys.tabTo("aftercare-go").press(KeyCode.ENTER);
        awaitMaintenanceRun();
        kubectl("create", "configmap", "later");
        keys.tabTo("cluster-snapshot").press(KeyCode.ENTER);
        await(
                "the snapshot to be listed",
                () -> Fx.get(() -> desk.scene().lookup("#snapshots") instanceof TableView<?> table
                        && !table.getItems().isEmpty()));
        keys.tabTo("snapshots").press(KeyCode.HOME);
        keys.tabTo("snapshot-restore").press(KeyCode.ENTER);
        keys.tabTo("aftercare-typed").type("home");
        keys.tabTo("aftercare-go").press(KeyCode.ENTER);
        awaitMaintenanceRun();
        assertFalse(kubectl("get", "configmaps", "-o", "name").contains("later"));
        assertHealthy("3 of 3 members healthy");
    }

    /** Waits for a maintenance run to finish, then returns to the cluster page. */
    private void awaitMaintenanceRun() {
        await("the run to start", () -> currentPage() == PageId.RUN);
        await("the run to finish", () -> {
            assertFalse(isVisible("run-retry"), () -> text("run-outcome"));
            return text("next").contains("luster")
                    && !Fx.get(() -> desk.scene().lookup("#next").isDisabled());
        });
        advanceTo(PageId.CLUSTER);
    }

    private void importCluster() {
        tour.awaitPage(PageId.WELCOME, "welcome-new");
        keys.tabTo("welcome-adoption").press(KeyCode.ENTER);
        keys.tabTo("name").replaceText("adopted");
        keys.tabTo("nodes-host").replaceText("192.168.5.12");
        enterSshLogin();
        keys.tabTo("adoption-next").press(KeyCode.ENTER);
        trustHostKeys();
        await(
                "the cluster to be detected",
                () -> text("adoption-next").contains("Open")
                        && !Fx.get(() -> desk.scene().lookup("#adoption-next").isDisabled()));
        keys.tabTo("adoption-next").press(KeyCode.ENTER);
        // The other two nodes are discovered from the first.
        trustHostKeys();
        await("the cluster page", () -> currentPage() == PageId.CLUSTER);
        assertEquals(3, desk.window().session().draft().get().nodes().size());
    }

    private String kubectl(String... arguments) {
        return new Kubectl(folder.resolve("first/data/clusters/home/kubeconfig")).run(arguments);
    }

    private void advanceTo(PageId page) {
        keys.tabTo("next").press(KeyCode.ENTER);
        await("the page " + page, () -> currentPage() == page);
    }

    private PageId currentPage() {
        return desk.window().session().wizard().currentProperty().get();
    }

    private boolean exists(String id) {
        return Fx.get(() -> desk.scene().lookup("#" + id) != null);
    }

    private boolean isVisible(String id) {
        return Fx.get(() -> {
            Node node = desk.scene().lookup("#" + id);
            return node != null && node.isVisible() && node.getParent().isVisible();
        });
    }

    private String text(String id) {
        return Fx.get(() -> desk.scene().lookup("#" + id) instanceof Labeled labeled ? labeled.getText() : "");
    }

    private void await(String description, BooleanSupplier condition) {
        try {
            Lab.await(description, condition);
        } catch (AssertionError e) {
            desk.screenshot("lab-failed");
            throw e;
        }
    }
}
