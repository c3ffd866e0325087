// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.kit.AtOnce;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class TakeOverTest {
    private final FakeDesktop desktop = new FakeDesktop();
    private final Story story = new Story(3);
    private final Texts texts = Texts.in(Locale.ENGLISH);
    private RunViewModel model;

    @Test
    void aSilentHearthIsTakenOverFromInTheBackgroundAndTheRunGoesOn() {
        Stage stage = open(Theme.LIGHT);
        failsBy(ProblemCode.CLUSTER_LOCK_STALE);
        Ui.await("it is offered", () -> shown(stage, "run-card-take-over"));
        assertTrue(shown(stage, "run-card-retry"));
        assertEquals(
                List.of("run-card-take-over"),
                Ui.get(() -> Stream.of("run-card-take-over", "run-card-retry")
                        .filter(id -> stage.getScene()
                                .lookup("#" + id)
                                .getStyleClass()
                                .contains(Styles.ACCENT))
                        .toList()),
                "Retry would fail again");
        assertFalse(shown(stage, "run-take-over") || shown(stage, "run-retry"), "each button once");
        assertEquals(
                List.of(ProblemCode.CLUSTER_LOCK_STALE),
                codes(),
                "it is said once, whatever figures each step was told");
        assertEquals(
                Optional.of("Connect and pin the host key"),
                Ui.get(() -> Hint.of(stage.getScene().lookup("#run-steps .tree-cell:selected"))),
                "its name is cut there");
        Screenshots.both(stage, "run-lock-stale", theme -> {});

        press(stage, "run-card-take-over");
        Ui.await("it runs again", () -> story.starts.size() == 2);
        assertEquals(1, story.takers.size());
        assertFalse(story.takers.contains(Ui.get(Thread::currentThread)), "the window does not wait for servers");
        assertFalse(Ui.get(() -> shown(stage, "run-take-over")));
        assertEquals("", Ui.get(() -> model.noticeProperty().get()));
        Ui.run(stage::close);
    }

    @Test
    void nothingBeginsBehindSomebodyWhoHasLeft() {
        List<Runnable> later = new ArrayList<>();
        model = new RunViewModel(story.bench(), story.draft, texts, story::now, new AtOnce());
        TakeOver takeOver = new TakeOver(model, story.bench(), Runnable::run, later::add);
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        model.begin(story.prepared);
        failsBy(ProblemCode.CLUSTER_LOCK_STALE);
        takeOver.begin(model::retry);
        model.left();
        later.removeFirst().run();
        assertEquals(1, story.takers.size());
        assertEquals(1, story.starts.size());
        assertEquals("", model.noticeProperty().get(), "it is not being taken over any more");
        takeOver.begin(model::retry);
        later.removeFirst().run();
        assertEquals(2, story.starts.size(), "who is back may ask for it again");
    }

    @Test
    void aHearthThatIsAliveAfterAllKeepsTheCluster() {
        Stage stage = open(Theme.LIGHT);
        failsBy(ProblemCode.CLUSTER_LOCK_STALE);
        Ui.await("it is offered", () -> shown(stage, "run-card-take-over"));
        story.notTaken = Optional.of(locked(ProblemCode.CLUSTER_BUSY, "node1", 4));
        press(stage, "run-card-take-over");
        Ui.await("it is alive", () -> codes().equals(List.of(ProblemCode.CLUSTER_BUSY)));
        assertEquals(
                texts.get("problem.cluster-busy.title"),
                Ui.get(() -> ((Labeled) stage.getScene().lookup("#run-problem-title")).getText()));
        assertTrue(Ui.get(() -> shown(stage, "run-card-retry")
                && !shown(stage, "run-take-over")
                && !shown(stage, "run-card-take-over")));
        assertEquals(1, story.starts.size());
        Ui.run(stage::close);
    }

    @Test
    void whatElseKeepsItIsSaidAndItMayBeTriedAgain() {
        Stage stage = open(Theme.LIGHT);
        failsBy(ProblemCode.CLUSTER_LOCK_STALE);
        Ui.await("it is offered", () -> shown(stage, "run-card-take-over"));
        story.notTaken = Optional.of(
                Problem.blocking(ProblemCode.SSH_UNREACHABLE, Map.of("host", "192.168.5.11", "port", "22")));
        press(stage, "run-card-take-over");
        Ui.await("it is said", () -> model.noticeProperty().get().contains("192.168.5.11"));
        assertTrue(Ui.get(() -> shown(stage, "run-card-take-over")));
        story.notTaken = Optional.empty();
        press(stage, "run-card-take-over");
        Ui.await("it runs again", () -> story.starts.size() == 2);
        Ui.run(stage::close);
    }

    @Test
    void fromOneThatIsAliveNothingIsTaken() {
        Stage stage = open(Theme.LIGHT);
        failsBy(ProblemCode.CLUSTER_BUSY);
        Ui.await("it has failed", () -> shown(stage, "run-card-retry"));
        assertEquals(List.of(ProblemCode.CLUSTER_BUSY), codes());
        assertTrue(Ui.get(() -> !shown(stage, "run-take-over") && !shown(stage, "run-card-take-over")));
        Ui.run(stage::close);
    }

    private Stage open(Theme theme) {
        model = new RunViewModel(story.bench(), story.draft, texts, story::now, new FrameRelay());
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        TakeOver takeOver = new TakeOver(
                model,
                story.bench(),
                UiThread.executor(),
                task -> Thread.ofVirtual().start(task));
        return Ui.get(() -> {
            RunPage page = new RunPage(
                    model,
                    takeOver,
                    story.keys(),
                    new Causes(model, story.draft, story.bench(), Runnable::run, Runnable::run),
                    new Reporting(model, desktop, Runnable::run, Runnable::run));
            Stage stage = Screenshots.show(theme, (Parent) page.view(), 1035, 690);
            model.entered();
            page.setMotion(false);
            return stage;
        });
    }

    /** As the steps are told that begin together: each by a server of its own, a moment later. */
    private void failsBy(ProblemCode code) {
        story.starts()
                .fails("desktop/download-installer", locked(code, "node1", 1834))
                .fails("node1/connect", locked(code, "node2", 1835))
                .fails("node2/connect", locked(code, "node1", 1835))
                .ends(Event.Outcome.FAILED);
    }

    private static Problem locked(ProblemCode code, String host, int seconds) {
        return Problem.blocking(
                code,
                Map.of(
                        "host",
                        host,
                        "owner",
                        "ann@laptop",
                        "since",
                        "2026-11-22T11:20:00Z",
                        "seconds",
                        String.valueOf(seconds),
                        "path",
                        "/var/lib/hearth/homelab.lock"));
    }

    private List<ProblemCode> codes() {
        return Ui.get(
                () -> model.problems().getValue().stream().map(Problem::code).toList());
    }

    /** With all that it stands in. */
    private static boolean shown(Stage stage, String id) {
        Node found = stage.getScene().lookup("#" + id);
        boolean shown = found != null;
        for (Node node = found; node != null; node = node.getParent()) {
            shown &= node.isVisible();
        }
        return shown;
    }

    private static void press(Stage stage, String id) {
        Ui.run(() -> ((Button) stage.getScene().lookup("#" + id)).fire());
    }
}
