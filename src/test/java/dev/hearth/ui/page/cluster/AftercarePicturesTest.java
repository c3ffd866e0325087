// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.Errand;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.page.run.Story;
import dev.hearth.ui.trust.NewKeys;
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

/** Questions about what the practice homelab does not have: old snapshots, and an old k3s. */
@ExtendWith(HeadlessToolkit.class)
class AftercarePicturesTest {
    private static final List<Snapshot> ALL = List.of(
            snapshot("node1", "hearth-20261122-114800-node1-1795347480", 12),
            snapshot("node2", "etcd-snapshot-node2-1795348800", 720),
            snapshot("node1", "etcd-snapshot-node1-1795348802", 720),
            snapshot("node1", "before-the-move-node1-1795003200", 4320));

    private static Snapshot snapshot(String node, String name, int minutes) {
        return new Snapshot(node, name, 6_381_600, Story.START.minus(Duration.ofMinutes(minutes)));
    }

    @Test
    void theSnapshotsThatThereAre() {
        take(
                "cluster-snapshots",
                Errand.SNAPSHOT,
                scene -> ((TableView<?>) scene.lookup("#snapshots"))
                        .getSelectionModel()
                        .select(1));
    }

    @Test
    void goingBackToOne() {
        take("cluster-restore", Errand.RESTORE, scene -> {});
    }

    @Test
    void beginningAnewWithWhatAServerHasNow() {
        take(
                "cluster-restore-now",
                Errand.RESTORE,
                "Unknown",
                List.of(snapshot("node1", Snapshot.now("node1"), 0)),
                scene -> assertEquals(
                        "_Begin anew", ((Labeled) scene.lookup("#aftercare-go")).getText(), "it goes back to nothing"));
    }

    @Test
    void aNewerPatchOfK3s() {
        take("cluster-upgrade", Errand.UPGRADE, scene -> {});
    }

    @Test
    void anotherSealingKey() {
        take("cluster-sealing-key", Errand.SEALING_KEY, scene -> {});
    }

    @Test
    void aNodeWithVolumesOfItsOwn() {
        take("cluster-remove-volumes", Errand.REMOVAL, AftercarePicturesTest::third);
    }

    @Test
    void aNodeThatIsOff() {
        take("cluster-remove-dead", Errand.REMOVAL, "Unknown", scene -> {
            third(scene);
            assertTrue(
                    ((Labeled) scene.lookup("#aftercare-quorum")).getText().startsWith("Now 0 of 3 servers may fail."),
                    "it failed already");
        });
    }

    private static void third(Scene scene) {
        @SuppressWarnings("unchecked")
        ComboBox<String> node = (ComboBox<String>) scene.lookup("#aftercare-node");
        node.setValue("node3");
    }

    private static void take(String name, Errand errand, Consumer<Scene> prepare) {
        take(name, errand, "True", prepare);
    }

    private static void take(String name, Errand errand, String ready, Consumer<Scene> prepare) {
        take(name, errand, ready, ALL, prepare);
    }

    /**
     * @param ready what the API says of the third node
     * @param snapshots that there are; the second is chosen, or the only one
     */
    private static void take(
            String name, Errand errand, String ready, List<Snapshot> snapshots, Consumer<Scene> prepare) {
        Screenshots.take(
                name,
                () -> {
                    Played played = new Played(3, Played.PLATFORM);
                    played.version = "v1.36.1+k3s1";
                    played.brings("v1.2.4");
                    played.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
                    played.snapshots = new Snapshots(
                            snapshots,
                            Map.of(
                                    "node3",
                                    Problem.blocking(
                                            ProblemCode.SSH_UNREACHABLE,
                                            Map.of("host", "192.168.5.13", "port", "22"))));
                    played.volumes = List.of(
                            new LocalVolume(
                                    "pvc-1",
                                    "apps/photos",
                                    "200Gi",
                                    "/var/lib/rancher/k3s/storage/pvc-1",
                                    List.of("apps/photos-0")),
                            new LocalVolume(
                                    "pvc-2", "apps/old-wiki", "5Gi", "/var/lib/rancher/k3s/storage/pvc-2", List.of()));
                    ClusterViewModel cluster = played.page(0.5);
                    cluster.entered();
                    played.finds(Map.of());
                    played.says("True", "True", ready);
                    AftercareViewModel model = new AftercareViewModel(played.context(), cluster);
                    model.ask(Errand.SNAPSHOT);
                    if (errand != Errand.SNAPSHOT) {
                        model.chosenProperty()
                                .set(snapshots
                                        .get(Math.min(1, snapshots.size() - 1))
                                        .name());
                        model.ask(errand);
                    }
                    Overlay page = new Overlay(new Pane());
                    page.getStyleClass().add("h-page");
                    page.show(AftercareDialog.of(
                            errand, model, new NewKeys(played.context()), new FakeDesktop(), played.prepared.spec()));
                    return page;
                },
                Screenshots.WIDTH,
                Screenshots.HEIGHT,
                scene -> {
                    prepare.accept(scene);
                    // a caret blinks
                    scene.lookup("#aftercare-cancel").requestFocus();
                    assertEquals(List.of(), Accessible.nameless(scene.getRoot()));
                });
    }
}
