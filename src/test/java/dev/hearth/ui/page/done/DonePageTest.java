// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.done;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.page.run.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class DonePageTest {
    private final Desktop desktop = new Desktop();

    @Test
    void aProofOfLongAgoIsToldWithItsAge() {
        desktop.now = Story.START.plusSeconds(3 * 86_400 + 600);
        Stage stage = Ui.get(() -> {
            Story story = new Story(3).toTheEnd();
            story.draft.preparedProperty().set(Optional.of(story.prepared));
            story.draft.ranProperty().set(Optional.of(story.state()));
            return Screenshots.show(
                    Theme.LIGHT,
                    (Parent) new DonePage(
                                    new DoneViewModel(
                                            desktop.bench(),
                                            story.draft,
                                            Texts.in(Locale.ENGLISH),
                                            Runnable::run,
                                            Runnable::run),
                                    new FakeDesktop())
                            .view(),
                    1035,
                    690);
        });
        assertEquals(
                Texts.in(Locale.ENGLISH).get("age.days", Map.of("count", "3")),
                Ui.get(() -> ((Labeled) stage.getScene().lookup("#done-proof-api-at")).getText()));
        Ui.run(stage::close);
    }

    @Test
    void theLastDrillIsToldAndBeforeItWhereItIs() {
        Texts texts = Texts.in(Locale.ENGLISH);
        Story story = new Story(3).toTheEnd();
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        story.draft.ranProperty().set(Optional.of(story.state()));
        DoneViewModel model = new DoneViewModel(desktop.bench(), story.draft, texts, Runnable::run, Runnable::run);
        desktop.past = story.entries();
        model.entered();
        assertEquals(texts.get("done.dies.drill"), model.drillProperty().getValue());
        List<Entry> more = new ArrayList<>(story.entries());
        for (String seconds : List.of("9.1", "3.2")) {
            more.add(new Entry(
                    1,
                    desktop.now.minus(Duration.ofDays(3)),
                    new Event.StepDone(
                            StepId.of("cluster/failover"),
                            "node1 -> node2, API silent " + seconds + " s",
                            Duration.ofSeconds(20))));
        }
        desktop.past = more;
        model.entered();
        assertEquals(
                "The last failover drill was 3 days ago: another server took the shared address, and the API was silent for 3.2 s.",
                model.drillProperty().getValue());
    }

    private static double left(Stage stage, String id) {
        return Ui.get(() -> stage.getScene().lookup(id).localToScene(0, 0).getX());
    }

    @Test
    void whoHasMendedTheirKubeconfigTriesAgain() {
        desktop.fault = Optional.of(
                Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "/home/me/.kube/config")));
        Stage stage = Ui.get(() -> {
            Story story = new Story(3).toTheEnd();
            story.draft.preparedProperty().set(Optional.of(story.prepared));
            story.draft.ranProperty().set(Optional.of(story.state()));
            DoneViewModel model = new DoneViewModel(
                    desktop.bench(), story.draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run);
            Stage shown =
                    Screenshots.show(Theme.LIGHT, (Parent) new DonePage(model, new FakeDesktop()).view(), 1035, 690);
            model.entered();
            model.ask();
            model.merge();
            return shown;
        });
        Ui.await("it says why", () -> stage.getScene().lookup("#done-merged") != null);
        Ui.run(() -> ((Button) stage.getScene().lookup("#done-merge-again")).fire());
        Ui.await("it is offered again", () -> stage.getScene().lookup("#done-merge-ask") != null);
        Ui.run(stage::close);
    }

    @Test
    void showsTheProofAndMergesWhenAskedTwice() {
        Stage stage = Ui.get(() -> {
            Story story = new Story(3).toTheEnd();
            story.draft.preparedProperty().set(Optional.of(story.prepared));
            story.draft.ranProperty().set(Optional.of(story.state()));
            DoneViewModel model = new DoneViewModel(
                    desktop.bench(), story.draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run);
            Stage shown =
                    Screenshots.show(Theme.LIGHT, (Parent) new DonePage(model, new FakeDesktop()).view(), 1035, 690);
            model.entered();
            shown.getScene().getRoot().applyCss();
            shown.getScene().getRoot().layout();
            return shown;
        });
        assertEquals(
                3,
                Ui.get(() -> ((TableView<?>) stage.getScene().lookup("#done-members"))
                        .getItems()
                        .size()));
        assertTrue(Ui.get(() -> ((Labeled) stage.getScene().lookup("#done-proof-api")).getText())
                .contains("pong"));
        assertEquals(left(stage, "#done-members"), left(stage, "#done-quorum"));
        assertTrue(
                left(stage, "#done-next-nodes")
                        > Ui.get(() -> stage.getScene()
                                .lookup("#done-quorum")
                                .localToScene(
                                        stage.getScene().lookup("#done-quorum").getLayoutBounds())
                                .getMaxX()),
                "what it says of nodes that die stands under the nodes, not under both columns");
        Ui.run(() -> ((Button) stage.getScene().lookup("#done-merge-ask")).fire());
        Ui.run(() -> {
            stage.getScene().getRoot().applyCss();
            stage.getScene().getRoot().layout();
        });
        Ui.run(() -> ((Button) stage.getScene().lookup("#done-merge-yes")).fire());
        assertTrue(Ui.get(() -> ((Labeled) stage.getScene().lookup("#done-merged")).getText())
                .contains("homelab"));
        Ui.run(stage::close);
        assertEquals(List.of("homelab"), desktop.merged);
    }
}
