// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.platform.AddOn;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.page.run.RunPhase;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.PageState;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Installs both add-ons in the window, and then sees the volumes of Practice mode's example apps. */
@ExtendWith(HeadlessToolkit.class)
class StorageJourneyIT {
    private static final String LONGHORN = "longhorn.io/v1beta2";
    private static final String NAS = "nfs://192.168.5.20:/volume1/longhorn";

    private SimulatedCluster cluster;
    private SimulatedHomelab homelab;
    private WizardSession session;
    private Stage stage;

    @AfterEach
    void close() {
        Fx.run(() -> {
            session.wizard().leave();
            stage.close();
        });
        cluster.close();
    }

    @Test
    void installsAddOnsAndShowsWhereEveryCopyIs() throws Exception {
        openBuiltCluster();
        awaitHeadline("This cluster has no persistent volumes.");
        show("storage-empty").assertShows("add-on-longhorn", "Experimental");

        click("cluster-cloudnative-pg");
        runDialog(AddOn.CLOUDNATIVE_PG);
        click("cluster-longhorn");
        type("maintenance-backup-target", "s3://backups@us-east-1/");
        show("storage-longhorn-dialog").assertShows("maintenance-experimental", "has not been run");
        type("maintenance-backup-target", NAS);
        runDialog(AddOn.LONGHORN);

        homelab.clock().sleep(Duration.ofMinutes(4));
        backUpVolumesAndDeleteOneReplica();
        click("cluster-refresh");
        awaitHeadline("3 of 4 volumes would survive the loss of any one node.");
        // An earlier check may still be on screen, with the same headline and a database instance that is rebuilding.
        Fx.await(
                "the backups are shown",
                () -> find("storage-volumes").lookupAll(".label").stream()
                        .anyMatch(node -> node instanceof Labeled label && "5 h ago".equals(label.getText())));
        Fx.await("the rebuild is shown", () -> find("storage-volumes").lookup(".storage-copy:busy") != null);
        PageState state = show("storage");
        state.assertShows("storage-risk", "The data of notes/data is only on node");
        state.assertShows("storage-volumes", "200 GiB", "node1, primary", "node3, rebuilding", "5 h ago");
        state.assertShows("add-on-longhorn", "Healthy", NAS);
        state.assertShows("add-on-cloudnative-pg", "Healthy", "1 database");

        click("storage-database");
        String manifest = Fx.get(((TextInputControl) find("storage-guide-manifest"))::getText);
        assertTrue(manifest.contains("instances: 3"), manifest);
        show("storage-database-guide");
    }

    private void openBuiltCluster() throws Exception {
        cluster = new SimulatedCluster(3, plan -> plan);
        homelab = cluster.adapters.homelab();
        homelab.world().update(_ -> homelab.world().cluster().enableExampleApps());
        assertEquals(Optional.of(RunEvent.Outcome.READY), cluster.build().outcome());
        InstrumentedAdapters adapters = new InstrumentedAdapters(cluster);
        adapters.addJournal("practice", cluster.adapters.journals().history("practice"));
        adapters.hosts.trust(cluster.draft.get());
        session = Fx.get(() -> SessionFixture.withBackgroundThreads(adapters).withTheme(Theme.LIGHT)).session;
        stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        click("open-practice");
        click("section-settings");
        click("open-page-done");
        click("done-storage-open");
        click("cluster-cloudnative-pg");
        for (String field : List.of("ssh-password", "ssh-sudo-password", "recovery-passphrase")) {
            type("maintenance-" + field, "practice");
        }
        click("maintenance-go");
        click("maintenance-cancel");
    }

    private void runDialog(AddOn addOn) {
        click("maintenance-go");
        Fx.await("the run has started", () -> session.wizard().currentProperty().get() == PageId.RUN);
        RunViewModel run = (RunViewModel) session.wizard().page(PageId.RUN);
        Fx.await("the run has ended", () -> !run.phaseProperty().getValue().isRunning());
        assertEquals(
                RunPhase.READY,
                Fx.get(() -> run.phaseProperty().getValue()),
                () -> run.problems().getValue().toString());
        Fx.await(
                "the plan has the add-on",
                () -> session.draft().spec().orElseThrow().addOns().contains(addOn));
        click("section-storage");
    }

    private void backUpVolumesAndDeleteOneReplica() throws Exception {
        Secret kubeconfig = homelab.kubeconfigs().load(homelab.kubeconfig("practice"));
        KubernetesObjects objects =
                homelab.apis().open("192.168.5.11", kubeconfig).objects();
        String time = UiSamples.NOW.minus(Duration.ofHours(5)).toString();
        for (LiveObject volume : objects.list(LONGHORN, "Volume", "", "")) {
            objects.patch(volume.ref(), Map.of("status", Map.of("lastBackupAt", time)));
        }
        objects.delete(objects.list(LONGHORN, "Replica", "", "longhornnode=node3").stream()
                .map(LiveObject::ref)
                .filter(replica -> replica.name().contains("wiki"))
                .findFirst()
                .orElseThrow());
        // The dashboard's checks advance the simulated time, so the rebuild must take far longer than they do.
        Instant now = homelab.clock().now();
        Map<String, String> slowRebuild = Map.of(
                "rebuildStartedAt", now.minus(Duration.ofDays(6)).toString(),
                "rebuildEndsAt", now.plus(Duration.ofDays(4)).toString());
        for (LiveObject replica : objects.list(LONGHORN, "Replica", "", "longhornnode=node3")) {
            if (replica.ref().name().contains("wiki")) {
                objects.patch(replica.ref(), Map.of("spec", slowRebuild));
            }
        }
    }

    private PageState show(String name) {
        Screenshots.takeInBothThemes(stage, name, session.view()::show);
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(stage.getScene().getRoot())));
        return Fx.get(() -> new PageState(stage.getScene().getRoot(), List.of()));
    }

    private void awaitHeadline(String text) {
        Fx.await(text, () -> ((Labeled) find("cluster-health")).getText().equals(text));
    }

    private Node find(String id) {
        Screenshots.settle(stage);
        return Fx.get(() -> stage.getScene().lookup("#" + id));
    }

    private void click(String id) {
        Fx.await(id + " is enabled", () -> find(id) != null && !find(id).isDisabled());
        Fx.run(((ButtonBase) find(id))::fire);
    }

    private void type(String id, String text) {
        TextInputControl input = (TextInputControl) find(id);
        Fx.run(() -> input.setText(text));
    }
}
