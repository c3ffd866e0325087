// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.QuorumText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(HeadlessToolkit.class)
class AddNodeDialogIT {
    private static final Texts TEXTS = Texts.forLocale(Locale.ENGLISH);

    /** Four servers tolerate no more failures than three, and an agent makes no difference. */
    @Test
    void showsQuorumImpactBeforeAdding() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        Fx.run(() -> {
            PageContext context = new PageContext(
                    new DraftModel(ClusterDraftValidator::validate, UiSamples.draft()),
                    TEXTS,
                    Runnable::run,
                    Runnable::run,
                    () -> UiSamples.NOW);
            NodesViewModel clusterNodes = new ViewModelFactory(adapters).nodes(context);
            AddNodeViewModel model = new ViewModelFactory(adapters).addNode(context, clusterNodes, clusterNodes::field);
            Scene scene = new Scene(AddNodeDialog.open(model, new FakeDesktopIntegration(), () -> {}));
            Theme.LIGHT.applyTo(scene);
            scene.getRoot().applyCss();
            Label advice = (Label) scene.lookup("#add-node-quorum");
            assertEquals(
                    QuorumText.of(new Quorum(3), TEXTS), advice.getText(), "the default role causes no quorum warning");
            model.nodes().field("nodes.role").textProperty().set("server");
            assertEquals(QuorumText.of(new Quorum(4), TEXTS), advice.getText());
        });
    }

    /** No passwords have been entered for a reopened cluster. */
    @Test
    void promptsForMissingSecretsInDialog() {
        SimulatedCluster cluster = SimulatedCluster.sharedWithPlatform();
        InstrumentedAdapters adapters = reopen(cluster);
        Problem missing =
                Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "homelab"));
        adapters.hosts.failLogins(cluster.draft.get(), missing);
        adapters.preflight = spec -> new Report(
                UiSamples.NOW,
                spec.nodes().stream()
                        .map(node -> new Finding("ssh", node.name(), Status.BLOCKING, "", missing))
                        .toList());
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-practice");
        fire(stage, "cluster-add-node");
        fire(stage, "add-node-next");
        assertEquals("ssh-sudo-password", focused(stage));
        takeScreenshot(window, stage, "cluster-add-password");
        adapters.preflight = spec -> new Report(UiSamples.NOW, List.of());
        type(stage, "ssh-sudo-password");
        fire(stage, "add-node-next");
        fire(stage, "add-node-next");
        assertEquals(
                "add-node-passphrase",
                focused(stage),
                "the sudo password shared by all nodes has already been entered");
        adapters.hosts.problems.clear();
        type(stage, "add-node-passphrase");
        assertEquals("Re_fresh", Fx.get(() -> ((Labeled) stage.getScene().lookup("#add-node-next")).getText()));
        fire(stage, "add-node-next");
        assertEquals("_Add node", Fx.get(() -> ((Labeled) stage.getScene().lookup("#add-node-next")).getText()));
        fire(stage, "add-node-back");
        adapters.git.problem = Optional.of(Problem.blocking(
                ProblemCode.GIT_TOKEN_MISSING, Map.of("url", SimulatedCluster.REPOSITORY, "user", "git")));
        fire(stage, "add-node-next");
        assertEquals("git-token", focused(stage));
        assertFalse(
                Fx.get(() -> stage.getScene().lookup("#add-node-next").isDisabled()),
                "the node can join without access to the repository");
        takeScreenshot(window, stage, "cluster-add-later");
        assertEquals(List.of(), Fx.get(() -> AccessibilityCheck.findViolations(window.session.view())));
        Fx.run(stage::close);
    }

    /**
     * A run is refused, for example, while another Hearth instance holds the lock. A node that has started to join
     * stays in the plan.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removesNodeFromPlanWhenRefusedRunIsAbandoned(boolean refused) throws Exception {
        try (SimulatedCluster cluster = SimulatedCluster.built(3)) {
            addNodeAndLeaveRunPage(reopen(cluster), refused);
        }
    }

    private static void addNodeAndLeaveRunPage(InstrumentedAdapters adapters, boolean refused) {
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-practice");
        fire(stage, "cluster-add-node");

        fire(stage, "add-node-next");
        fire(stage, "add-node-next");
        adapters.lockProblem = refused
                ? Optional.of(Problem.blocking(ProblemCode.CLUSTER_BUSY, Map.of("host", "node1")))
                : Optional.empty();
        fire(stage, "add-node-next");
        assertEquals(
                PageId.RUN,
                Fx.get(() -> window.session.wizard().currentProperty().get()));
        assertEquals(
                4,
                Fx.get(() -> adapters.store.saved.getLast().nodes().size()),
                "the node stays in the plan so that the run can be retried");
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

    @Test
    void returnsFocusToNextAfterChecks() {
        SimulatedCluster cluster = SimulatedCluster.shared(3);
        InstrumentedAdapters adapters = reopen(cluster);
        Deque<Runnable> background = new ArrayDeque<>();
        Fx.run(() -> {
            PageContext context =
                    new PageContext(cluster.reopen(), TEXTS, Runnable::run, background::add, () -> UiSamples.NOW);
            NodesViewModel clusterNodes = new ViewModelFactory(adapters).nodes(context);
            AddNodeViewModel model = new ViewModelFactory(adapters).addNode(context, clusterNodes, clusterNodes::field);
            Stage stage = Screenshots.show(
                    Theme.LIGHT,
                    AddNodeDialog.open(model, new FakeDesktopIntegration(), () -> {}),
                    Screenshots.WIDTH,
                    Screenshots.HEIGHT);
            Scene scene = stage.getScene();

            background.clear();
            Button next = (Button) scene.lookup("#add-node-next");
            next.requestFocus();
            next.fire();
            assertEquals("add-node-back", scene.getFocusOwner().getId());
            while (!background.isEmpty()) {
                background.remove().run();
            }
            assertEquals("add-node-next", scene.getFocusOwner().getId());
            stage.close();
        });
    }

    /** For a finding that can only be fixed on the machine, the focus moves to the re-check button. */
    @Test
    void nextButtonFocusesBlockingFinding() {
        SimulatedCluster cluster = SimulatedCluster.shared(3);
        InstrumentedAdapters adapters = reopen(cluster);
        Fx.run(() -> {
            PageContext context =
                    new PageContext(cluster.reopen(), TEXTS, Runnable::run, Runnable::run, () -> UiSamples.NOW);
            NodesViewModel clusterNodes = new ViewModelFactory(adapters).nodes(context);
            AddNodeViewModel model = new ViewModelFactory(adapters).addNode(context, clusterNodes, clusterNodes::field);
            Finding lowMemory = new Finding(
                    "res.mem",
                    "node4",
                    Status.SHOULD_FIX,
                    "1 GiB",
                    Problem.warning(
                            ProblemCode.PREFLIGHT_MEMORY,
                            Map.of("node", "node4", "found", "1 GiB", "required", "4 GiB")));
            Finding foreignK3s = new Finding(
                    "old.k3s",
                    "node4",
                    Status.BLOCKING,
                    "k3s",
                    Problem.blocking(ProblemCode.NODE_FOREIGN_K3S, Map.of("node", "node4", "found", "k3s")));
            Scene scene = new Scene(AddNodeDialog.open(model, new FakeDesktopIntegration(), () -> {}));
            Theme.LIGHT.applyTo(scene);
            scene.getRoot().applyCss();

            adapters.preflight = spec -> new Report(UiSamples.NOW, List.of(lowMemory));
            model.next();
            scene.getRoot().applyCss();
            model.next();
            assertEquals("accept-node4-res-mem", scene.getFocusOwner().getId());
            adapters.preflight = spec -> new Report(UiSamples.NOW, List.of(lowMemory, foreignK3s));
            model.nodes().runPreflight(() -> {});
            model.next();
            assertEquals("preflight-run", scene.getFocusOwner().getId());
            assertEquals(AddNodeViewModel.Step.CHECKS, model.stepProperty().getValue());
        });
    }
}
