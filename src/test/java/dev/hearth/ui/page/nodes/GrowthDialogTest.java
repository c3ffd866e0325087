// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.ClusterStore.Saved;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.text.QuorumText;
import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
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
class GrowthDialogTest {
    private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

    /** Four servers bear no more than three; an agent changes nothing. */
    @Test
    void whatAnotherServerMeansForTheQuorumIsSaidBeforeItIsAdded() {
        FakeWorkbench bench = new FakeWorkbench();
        Ui.run(() -> {
            PageContext context = new PageContext(
                    bench,
                    new DraftModel(bench::check, Samples.draft()),
                    TEXTS,
                    Runnable::run,
                    Runnable::run,
                    () -> Samples.NOW);
            NodesViewModel main = new NodesViewModel(context);
            GrowthViewModel model = new GrowthViewModel(context, main, main::field);
            Scene scene = new Scene(GrowthDialog.open(model, new FakeDesktop(), () -> {}));
            Theme.LIGHT.applyTo(scene);
            scene.getRoot().applyCss();
            Label advice = (Label) scene.lookup("#growth-quorum");
            assertEquals(
                    QuorumText.of(new Quorum(3), TEXTS),
                    advice.getText(),
                    "Hearth proposes nothing that it would warn of");
            model.nodes().field("nodes.role").textProperty().set("server");
            assertEquals(QuorumText.of(new Quorum(4), TEXTS), advice.getText());
        });
    }

    /** Of a cluster that was opened again nobody has given any. */
    @Test
    void passwordsAreAskedForWhereTheyAreMissed() {
        FakeWorkbench bench = new FakeWorkbench();
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13", "192.168.1.14"));
        bench.listed.add(new Saved("home", Samples.NOW, Optional.of(Samples.NOW), 3, Optional.empty()));
        bench.saved.add(Samples.draft()
                .withSsh(new ClusterDraft.Ssh("admin", "", "", "", "password", ""))
                .withPlatform(ClusterDraft.Platform.empty()
                        .withGit(
                                new ClusterDraft.Git("https", "https://git.example.com/ann/home.git", "", "", "git"))));
        Problem missing =
                Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.1.11", "user", "admin"));
        bench.shut = Optional.of(missing);
        bench.preflight = spec -> new Report(
                Samples.NOW,
                spec.nodes().stream()
                        .map(node -> new Finding("ssh", node.name(), Status.BLOCKING, "", missing))
                        .toList());
        TestWindow window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-home");
        fire(stage, "cluster-growth");
        fire(stage, "growth-next");
        assertEquals("ssh-sudo-password", focused(stage));
        picture(window, stage, "cluster-add-password");
        bench.preflight = spec -> new Report(Samples.NOW, List.of());
        type(stage, "ssh-sudo-password");
        fire(stage, "growth-next");
        fire(stage, "growth-next");
        assertEquals("growth-passphrase", focused(stage), "that of all nodes stands there already");
        bench.shut = Optional.empty();
        type(stage, "growth-passphrase");
        assertEquals("_Look again", Ui.get(() -> ((Labeled) stage.getScene().lookup("#growth-next")).getText()));
        fire(stage, "growth-next");
        assertEquals("_Add it", Ui.get(() -> ((Labeled) stage.getScene().lookup("#growth-next")).getText()));
        fire(stage, "growth-back");
        bench.shut = Optional.of(Problem.blocking(
                ProblemCode.GIT_TOKEN_MISSING, Map.of("url", "https://git.example.com/ann/home.git", "user", "git")));
        fire(stage, "growth-next");
        assertEquals("git-token", focused(stage));
        assertFalse(
                Ui.get(() -> stage.getScene().lookup("#growth-next").isDisabled()), "it joins without the repository");
        picture(window, stage, "cluster-add-later");
        assertEquals(List.of(), Ui.get(() -> Accessible.nameless(window.session.view())));
        Ui.run(stage::close);
    }

    /** As while another Hearth is at work. One that has begun to join stays. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeWhoseRunMayNotBeginIsInNoPlanOnceThatIsLeft(boolean refused) {
        FakeWorkbench bench = new FakeWorkbench();
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13", "192.168.1.14"));
        bench.listed.add(new Saved("home", Samples.NOW, Optional.of(Samples.NOW), 3, Optional.empty()));
        bench.saved.add(
                Samples.draft().withPlatform(ClusterDraft.Platform.empty().withScope("control-plane")));
        TestWindow window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        fire(stage, "open-home");
        fire(stage, "cluster-growth");
        bench.shut = Optional.of(Problem.blocking(
                ProblemCode.GIT_TOKEN_MISSING, Map.of("url", "https://git.example.com/ann/home.git", "user", "git")));
        fire(stage, "growth-next");
        fire(stage, "growth-next");
        bench.shut = refused
                ? Optional.of(Problem.blocking(ProblemCode.CLUSTER_BUSY, Map.of("host", "node1")))
                : Optional.empty();
        fire(stage, "growth-next");
        assertEquals(
                PageId.RUN,
                Ui.get(() -> window.session.wizard().currentProperty().get()));
        assertEquals(4, Ui.get(() -> bench.saved.getLast().nodes().size()), "it can be tried again");
        Ui.run(() -> window.session.wizard().lead(PageId.CLUSTER));
        assertEquals(refused ? 3 : 4, Ui.get(() -> bench.saved.getLast().nodes().size()));
        assertEquals(
                refused ? 3 : 4,
                Ui.get(() -> window.session.draft().get().nodes().size()));
        Ui.run(stage::close);
    }

    /** A caret blinks, so no field has it. */
    private static void picture(TestWindow window, Stage stage, String name) {
        Ui.run(window.session.view()::requestFocus);
        Screenshots.both(stage, name, window.session.view()::show);
    }

    private static void fire(Stage stage, String id) {
        Ui.run(() -> {
            stage.getScene().getRoot().applyCss();
            stage.getScene().getRoot().layout();
            ((ButtonBase) stage.getScene().lookup("#" + id)).fire();
        });
    }

    private static void type(Stage stage, String id) {
        Ui.run(() -> ((TextField) stage.getScene().lookup("#" + id)).setText("four words of mine"));
    }

    private static String focused(Stage stage) {
        return Ui.get(() -> stage.getScene().getFocusOwner().getId());
    }

    @Test
    void theFocusComesBackToNextWhenTheChecksAreOver() {
        FakeWorkbench bench = new FakeWorkbench();
        Deque<Runnable> background = new ArrayDeque<>();
        Ui.run(() -> {
            PageContext context = new PageContext(
                    bench,
                    new DraftModel(bench::check, Samples.draft()),
                    TEXTS,
                    Runnable::run,
                    background::add,
                    () -> Samples.NOW);
            NodesViewModel main = new NodesViewModel(context);
            GrowthViewModel model = new GrowthViewModel(context, main, main::field);
            Stage stage = Screenshots.show(
                    Theme.LIGHT,
                    GrowthDialog.open(model, new FakeDesktop(), () -> {}),
                    Screenshots.WIDTH,
                    Screenshots.HEIGHT);
            Scene scene = stage.getScene();
            model.draft().get().nodes().forEach(node -> bench.hosts.pinned.add(node.host()));
            background.clear();
            Button next = (Button) scene.lookup("#growth-next");
            next.requestFocus();
            next.fire();
            assertEquals("growth-back", scene.getFocusOwner().getId());
            while (!background.isEmpty()) {
                background.remove().run();
            }
            assertEquals("growth-next", scene.getFocusOwner().getId());
            stage.close();
        });
    }

    /** One that can only be put right on its machine leads to the button that looks again. */
    @Test
    void nextLeadsToWhatKeepsItFromJoining() {
        FakeWorkbench bench = new FakeWorkbench();
        Ui.run(() -> {
            PageContext context = new PageContext(
                    bench,
                    new DraftModel(bench::check, Samples.draft()),
                    TEXTS,
                    Runnable::run,
                    Runnable::run,
                    () -> Samples.NOW);
            NodesViewModel main = new NodesViewModel(context);
            GrowthViewModel model = new GrowthViewModel(context, main, main::field);
            Finding small = new Finding(
                    "res.mem",
                    "node4",
                    Status.SHOULD_FIX,
                    "1 GiB",
                    Problem.warning(
                            ProblemCode.PREFLIGHT_MEMORY,
                            Map.of("node", "node4", "found", "1 GiB", "required", "4 GiB")));
            Finding old = new Finding(
                    "old.k3s",
                    "node4",
                    Status.BLOCKING,
                    "k3s",
                    Problem.blocking(ProblemCode.NODE_FOREIGN_K3S, Map.of("node", "node4", "found", "k3s")));
            Scene scene = new Scene(GrowthDialog.open(model, new FakeDesktop(), () -> {}));
            Theme.LIGHT.applyTo(scene);
            scene.getRoot().applyCss();
            model.draft().get().nodes().forEach(node -> bench.hosts.pinned.add(node.host()));
            bench.preflight = spec -> new Report(Samples.NOW, List.of(small));
            model.next();
            scene.getRoot().applyCss();
            model.next();
            assertEquals("accept-node4-res-mem", scene.getFocusOwner().getId());
            bench.preflight = spec -> new Report(Samples.NOW, List.of(small, old));
            model.nodes().check(() -> {});
            model.next();
            assertEquals("preflight-run", scene.getFocusOwner().getId());
            assertEquals(GrowthViewModel.Step.CHECKS, model.stepProperty().getValue());
        });
    }
}
