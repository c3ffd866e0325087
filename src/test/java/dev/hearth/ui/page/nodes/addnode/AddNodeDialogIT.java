// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Preflight.Report;
import dev.hearth.simulator.model.ReplicatedStorage;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.CommandResult;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.PageState;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(HeadlessToolkit.class)
class AddNodeDialogIT {

    /** No passwords have been entered for a reopened cluster. */
    @Test
    void asksForEverySecretFirstAndOnlyOnce() {
        InstrumentedAdapters adapters = reopen(SimulatedCluster.sharedWithPlatform());
        List<Optional<Secret>> sent = new ArrayList<>();
        adapters.preflight = _ -> {
            sent.add(adapters.secrets.find(SecretRef.sudoPassword("node4")));
            return new Report(UiSamples.NOW, List.of());
        };
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-practice");
        fire(stage, "cluster-add-node");
        List<String> asked =
                Fx.get(() -> stage.getScene().lookup("#add-node-dialog").lookupAll(".password-field").stream()
                        .map(javafx.scene.Node::getId)
                        .toList());
        assertEquals(List.of("ssh-password", "ssh-sudo-password", "git-token", "add-node-passphrase"), asked);
        assertEquals(asked.getFirst(), focused(stage));
        fire(stage, "machine-192-168-5-14");
        takeScreenshot(window, stage, "cluster-add-password");
        fire(stage, "add-node-next");
        assertEquals("ssh-password", focused(stage));
        assertEquals(List.of(), sent);

        type(stage, "ssh-password");
        fire(stage, "add-node-next");
        assertEquals(List.of(Optional.of(Secret.of("practice"))), sent);
        assertEquals("add-node-passphrase", focused(stage));

        type(stage, "add-node-passphrase");
        adapters.git.problem = Optional.of(Problem.blocking(
                ProblemCode.GIT_TOKEN_MISSING, Map.of("url", SimulatedCluster.REPOSITORY, "user", "git")));
        fire(stage, "add-node-next");
        assertEquals("_Add node", Fx.get(() -> ((Labeled) stage.getScene().lookup("#add-node-next")).getText()));
        assertFalse(
                Fx.get(() -> stage.getScene().lookup("#add-node-next").isDisabled()),
                "the node can join without access to the repository");
        assertEquals("add-node-back", focused(stage), "a repeated key press does not start the run");
        assertEquals(
                "Add node4 as an agent (worker)",
                Fx.get(() -> stage.getScene().lookup("#add-node-dialog").getAccessibleText()));
        PageState review = Fx.get(() -> new PageState(stage.getScene().getRoot(), List.of()));
        review.assertShows("git-token");
        review.assertHidden("ssh-password");
        takeScreenshot(window, stage, "cluster-add-later");
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(stage.getScene().lookup("#add-node-dialog"))));
        Fx.run(stage::close);
    }

    @Test
    void oneConfirmationJoinsThirdServerAndMakesSelectedIncreases() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(2, draft -> draft)) {
            cluster.build();
            ReplicatedStorage storage = new ReplicatedStorage(
                            cluster.adapters.homelab().world())
                    .installCloudNativePg()
                    .installLonghorn(2)
                    .addDatabase("photos", 2)
                    .addLonghornApp("wiki")
                    .addLonghornApp("mail")
                    .apply("""
                            apiVersion: v1
                            kind: PersistentVolumeClaim
                            metadata: {name: pages, namespace: notes}
                            spec: {storageClassName: local-path}
                            ---
                            apiVersion: apps/v1
                            kind: Deployment
                            metadata: {name: notes, namespace: notes}
                            spec:
                              selector: {matchLabels: {app: notes}}
                              template: {spec: {volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]}}
                            """);
            cluster.adapters.homelab().clock().sleep(Duration.ofMinutes(4));
            InstrumentedAdapters adapters = reopen(cluster);
            SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
            Stage stage = Fx.get(
                    () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
            fire(stage, "open-practice");
            fire(stage, "cluster-add-node");
            type(stage, "ssh-password");
            type(stage, "add-node-passphrase");
            fire(stage, "machine-192-168-5-13");
            takeScreenshot(window, stage, "cluster-add-machine");
            fire(stage, "add-node-next");
            assertEquals(
                    "Add node3 as the third server",
                    Fx.get(() -> stage.getScene().lookup("#add-node-dialog").getAccessibleText()));
            takeScreenshot(window, stage, "add-node");
            assertEquals(
                    List.of(),
                    Fx.get(() ->
                            AccessibilityCheck.findViolations(stage.getScene().lookup("#add-node-dialog"))));

            assertEquals(
                    List.of("Kubernetes API", "Argo CD", "Longhorn, 2 volumes", "PostgreSQL photos/db", "notes"),
                    Fx.get(() -> ((Pane) stage.getScene().lookup("#add-node-forecast"))
                            .getChildren().stream()
                                    .filter(cell -> cell.getStyleClass().contains("forecast-subject"))
                                    .map(cell -> ((Labeled) cell).getText())
                                    .toList()));
            fire(stage, "add-node-all-changes");
            takeScreenshot(window, stage, "cluster-add-changes");
            fire(stage, "add-node-all-changes-dialog-close");
            fire(stage, "raise-volumes");
            fire(stage, "add-node-next");
            Fx.await(
                    "the run has ended",
                    () -> stage.getScene().lookup("#run-test-failover").isVisible());

            takeScreenshot(window, stage, "cluster-add-done");
            assertEquals(3, storage.intactCopies().get("photos/db").size());
            assertEquals(2, storage.intactCopies().get("wiki/data").size());
            assertEquals(
                    "yes",
                    Fx.get(() -> adapters.store.saved.getLast().platform().highAvailability()));
            fire(stage, "section-nodes");
            assertEquals(
                    PageId.CLUSTER,
                    Fx.get(() -> window.session.wizard().currentProperty().get()));
            Fx.run(stage::close);
        }
    }

    @Test
    void discardsUncheckedPasswordOnCancel() {
        InstrumentedAdapters adapters = reopen(SimulatedCluster.shared(3));
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-practice");
        fire(stage, "cluster-add-node");
        fire(stage, "machine-192-168-5-14");
        type(stage, "ssh-password");
        fire(stage, "add-node-cancel");
        assertEquals(Map.of(), adapters.secrets.snapshot());
        assertEquals(3, window.session.draft().get().nodes().size());
        Fx.run(stage::close);
    }

    /**
     * A run is refused, for example, while another Hearth instance holds the lock. A node that has started to join
     * stays in the plan.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removesNodeFromPlanWhenRunIsRefusedAsCliDoes(boolean refused, @TempDir Path folder) throws Exception {
        try (SimulatedCluster inWindow = SimulatedCluster.built(3);
                SimulatedCluster inCli = SimulatedCluster.built(3)) {
            InstrumentedAdapters window = reopen(inWindow);
            addNodeAndLeaveRunPage(window, refused);

            InstrumentedAdapters cli = reopen(inCli);
            cli.lockProblem = window.lockProblem;
            Path plan = folder.resolve("home.yaml");
            cli.planFiles().write(inCli.draft.get(), plan);
            CommandResult result = CommandResult.run(
                    new ForwardingAdapters(cli),
                    "add-node",
                    plan.toString(),
                    "--name=node4",
                    "--host=192.168.5.14",
                    "--role=agent");

            assertEquals(!refused, result.exitCode() == ExitCodes.OK, result::output);
            List<String> expected = hosts(window.store.saved.getLast());
            assertEquals(expected, hosts(cli.store.saved.getLast()), result::output);
            assertEquals(expected, hosts(cli.planFiles().read(plan).draft()));
        }
    }

    private static List<String> hosts(ClusterDraft plan) {
        return plan.nodes().stream().map(ClusterDraft.Node::host).toList();
    }

    private static void addNodeAndLeaveRunPage(InstrumentedAdapters adapters, boolean refused) {
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-practice");
        fire(stage, "cluster-add-node");

        type(stage, "ssh-password");
        fire(stage, "machine-192-168-5-14");
        fire(stage, "add-node-next");
        adapters.lockProblem = refused
                ? Optional.of(Problem.blocking(ProblemCode.CLUSTER_BUSY, Map.of("host", "node1")))
                : Optional.empty();
        fire(stage, "add-node-next");
        assertEquals(
                PageId.RUN,
                Fx.get(() -> window.session.wizard().currentProperty().get()));
        Fx.run(() -> window.session.wizard().navigateTo(PageId.CLUSTER));
        assertEquals(
                refused ? 3 : 4,
                Fx.get(() -> adapters.store.saved.getLast().nodes().size()));
        assertEquals(
                refused ? 3 : 4,
                Fx.get(() -> window.session.draft().get().nodes().size()));
        Fx.run(stage::close);
    }

    /** Returns the adapters of a new session that trusts the cluster's nodes and the spare one. */
    private static InstrumentedAdapters reopen(SimulatedCluster cluster) {
        InstrumentedAdapters adapters = new InstrumentedAdapters(cluster);
        adapters.hosts.trust("192.168.5.11", "192.168.5.12", "192.168.5.13", "192.168.5.14");
        return adapters;
    }

    /** Moves the focus out of the text fields first, because the caret blinks. */
    private static void takeScreenshot(SessionFixture window, Stage stage, String name) {
        Fx.run(window.session.view()::requestFocus);
        Screenshots.takeInBothThemes(stage, name, window.session.view()::show);
    }

    private static void fire(Stage stage, String id) {
        Fx.run(() -> {
            stage.getScene().getRoot().applyCss();
            stage.getScene().getRoot().layout();
            ((ButtonBase) stage.getScene().lookup("#" + id)).fire();
        });
    }

    private static void type(Stage stage, String id) {
        Fx.run(() -> ((TextField) stage.getScene().lookup("#" + id)).setText("practice"));
    }

    private static String focused(Stage stage) {
        return Fx.get(() -> stage.getScene().getFocusOwner().getId());
    }
}
