// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.window.ViewModelFactory;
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
class SummaryPageIT {
    private final FakeSummaryAdapters fake = new FakeSummaryAdapters();

    @Test
    void showsAgeOfOldVerification() {
        fake.now = ScriptedRun.START.plusSeconds(3 * 86_400 + 600);
        Stage stage = Fx.get(() -> {
            ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
            scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
            scenario.draft.lastRunProperty().set(Optional.of(scenario.state()));
            return Screenshots.show(
                    Theme.LIGHT,
                    (Parent) new SummaryPage(
                                    new ViewModelFactory(fake.adapters())
                                            .summary(
                                                    scenario.draft,
                                                    Texts.forLocale(Locale.ENGLISH),
                                                    Runnable::run,
                                                    Runnable::run),
                                    new FakeDesktopIntegration())
                            .view(),
                    1035,
                    690);
        });
        assertEquals(
                Texts.forLocale(Locale.ENGLISH).get("age.days", Map.of("count", "3")),
                Fx.get(() -> ((Labeled) stage.getScene().lookup("#done-verification-api-at")).getText()));
        Fx.run(stage::close);
    }

    @Test
    void showsLastFailoverTestOrHowToStartOne() {
        Texts texts = Texts.forLocale(Locale.ENGLISH);
        ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
        scenario.draft.lastRunProperty().set(Optional.of(scenario.state()));
        SummaryViewModel model =
                new ViewModelFactory(fake.adapters()).summary(scenario.draft, texts, Runnable::run, Runnable::run);
        fake.journal = scenario.entries();
        model.onEnter();
        assertEquals(
                texts.get("done.failure.untested"), model.failoverTextProperty().getValue());
        List<JournalEntry> entries = new ArrayList<>(scenario.entries());
        for (String seconds : List.of("9.1", "3.2")) {
            entries.add(new JournalEntry(
                    1,
                    fake.now.minus(Duration.ofDays(3)),
                    new RunEvent.StepDone(
                            StepId.of("cluster/failover"),
                            StepObservation.of(
                                    LocalizableMessage.EMPTY, new StepFact.Failover("node1", "node2", seconds)),
                            Duration.ofSeconds(20))));
        }
        fake.journal = entries;
        model.onEnter();
        assertEquals(
                "Last failover test (3 days ago): another server took over the virtual IP, and the API server was unreachable for 3.2 s.",
                model.failoverTextProperty().getValue());
    }

    private static double leftEdge(Stage stage, String id) {
        return Fx.get(() -> stage.getScene().lookup(id).localToScene(0, 0).getX());
    }

    @Test
    void allowsRetryAfterFailedKubeconfigMerge() {
        fake.failure = Optional.of(
                Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "/home/me/.kube/config")));
        Stage stage = Fx.get(() -> {
            ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
            scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
            scenario.draft.lastRunProperty().set(Optional.of(scenario.state()));
            SummaryViewModel model = new ViewModelFactory(fake.adapters())
                    .summary(scenario.draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, Runnable::run);
            Stage shown = Screenshots.show(
                    Theme.LIGHT, (Parent) new SummaryPage(model, new FakeDesktopIntegration()).view(), 1035, 690);
            model.onEnter();
            model.access().requestMerge();
            model.access().merge();
            return shown;
        });
        Fx.await("the reason for the failure is shown", () -> stage.getScene().lookup("#done-merged") != null);
        Fx.run(() -> ((Button) stage.getScene().lookup("#done-merge-again")).fire());
        Fx.await("the merge is offered again", () -> stage.getScene().lookup("#done-merge-ask") != null);
        Fx.run(stage::close);
    }

    @Test
    void showsSummaryAndMergesAfterConfirmation() {
        Stage stage = Fx.get(() -> {
            ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
            scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
            scenario.draft.lastRunProperty().set(Optional.of(scenario.state()));
            SummaryViewModel model = new ViewModelFactory(fake.adapters())
                    .summary(scenario.draft, Texts.forLocale(Locale.ENGLISH), Runnable::run, Runnable::run);
            Stage shown = Screenshots.show(
                    Theme.LIGHT, (Parent) new SummaryPage(model, new FakeDesktopIntegration()).view(), 1035, 690);
            model.onEnter();
            shown.getScene().getRoot().applyCss();
            shown.getScene().getRoot().layout();
            return shown;
        });
        assertEquals(
                3,
                Fx.get(() -> ((TableView<?>) stage.getScene().lookup("#done-members"))
                        .getItems()
                        .size()));
        assertTrue(Fx.get(() -> ((Labeled) stage.getScene().lookup("#done-verification-api")).getText())
                .contains("pong"));
        assertEquals(leftEdge(stage, "#done-members"), leftEdge(stage, "#done-quorum"));
        assertTrue(
                leftEdge(stage, "#done-next-nodes")
                        > Fx.get(() -> stage.getScene()
                                .lookup("#done-quorum")
                                .localToScene(
                                        stage.getScene().lookup("#done-quorum").getLayoutBounds())
                                .getMaxX()),
                "the node failure card stays in the left column");
        Fx.run(() -> ((Button) stage.getScene().lookup("#done-merge-ask")).fire());
        Fx.run(() -> {
            stage.getScene().getRoot().applyCss();
            stage.getScene().getRoot().layout();
        });
        Fx.run(() -> ((Button) stage.getScene().lookup("#done-merge-yes")).fire());
        assertTrue(Fx.get(() -> ((Labeled) stage.getScene().lookup("#done-merged")).getText())
                .contains("homelab"));
        Fx.run(stage::close);
        assertEquals(List.of("homelab"), fake.merged);
    }
}
