// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.Errand;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ClosingQuestionTest {
    private final Story story = new Story(3);
    private final Texts texts = Texts.in(Locale.ENGLISH);

    @Test
    void closingSaysWhatGoesOnWhateverItIs() {
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, new StackPane(), 640, 400));
        Set<String> said = new HashSet<>();
        for (Errand errand : Errand.values()) {
            for (Locale language : List.of(Locale.ENGLISH, Locale.GERMAN)) {
                Alert alert = Ui.get(() -> {
                    RunViewModel running = new RunViewModel(
                            story.bench(), story.draft, Texts.in(language), story::now, new FrameRelay());
                    story.draft.preparedProperty().set(Optional.of(story.prepared.as(errand)));
                    running.entered();
                    return new ClosingQuestion(running).ask(stage, () -> {});
                });
                assertEquals(List.of(), Ui.get(() -> Clipped.in(alert.getDialogPane())));
                Button keep = (Button) alert.getDialogPane()
                        .lookupButton(alert.getButtonTypes().getLast());
                assertTrue(
                        said.add(alert.getHeaderText()) && said.add(alert.getContentText()) && said.add(keep.getText()),
                        errand + " has words of its own");
                assertTrue(keep.isDefaultButton());
                assertEquals(
                        alert.getContentText(),
                        stopping(stage, errand, Texts.in(language)),
                        "stopping alone leaves the same behind");
                Ui.run(keep::fire);
            }
        }
    }

    /** What is asked in place. */
    private String stopping(Stage stage, Errand errand, Texts language) {
        RunHeader header = Ui.get(() -> {
            RunViewModel running = new RunViewModel(story.bench(), story.draft, language, story::now, new FrameRelay());
            story.draft.preparedProperty().set(Optional.of(story.prepared.as(errand)));
            running.entered();
            RunHeader shown = new RunHeader(
                    running, () -> {}, new TakeOver(running, story.bench(), Runnable::run, Runnable::run), () -> {});
            ((StackPane) stage.getScene().getRoot()).getChildren().setAll(shown);
            ((Button) shown.lookup("#run-stop")).fire();
            return shown;
        });
        Screenshots.settle(stage);
        assertEquals(
                List.of(),
                Ui.get(() -> Clipped.in(header)).stream()
                        .filter(cut -> cut.contains("question"))
                        .toList());
        return Ui.get(() -> ((Labeled) header.lookup("#run-stop-question")).getText());
    }

    @Test
    void escapeIsTheAnswerThatChangesNothing() {
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, new StackPane(), 640, 400));
        List<String> closed = new ArrayList<>();
        RunViewModel model =
                Ui.get(() -> new RunViewModel(story.bench(), story.draft, texts, story::now, new FrameRelay()));
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        Alert alert = Ui.get(() -> {
            model.entered();
            return new ClosingQuestion(model).ask(stage, () -> closed.add("closed"));
        });
        Screenshots.both(alert.getDialogPane().getScene().getWindow(), "closing-question", theme -> {});
        Keyboard.strike(KeyCode.ESCAPE);
        Ui.await("the question is gone", () -> !alert.isShowing());
        assertTrue(model.atWork());
        assertEquals(List.of(), closed);
        Ui.run(stage::close);
    }

    @Test
    void whoChangesTheirMindKeepsTheWindow() {
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        RunViewModel model = Ui.get(() -> {
            RunViewModel running = new RunViewModel(story.bench(), story.draft, texts, story::now, new FrameRelay());
            running.entered();
            return running;
        });
        story.starts();
        List<String> closed = new ArrayList<>();
        ClosingQuestion question = Ui.get(() -> new ClosingQuestion(model));
        answer(question, 0, () -> closed.add("first"));
        assertEquals(
                texts.get("run.close.open"),
                answer(question, 2, () -> closed.add("second")),
                "nothing new is built any more");
        story.ends(Event.Outcome.CANCELLED);
        Ui.await("the run has ended", () -> !model.atWork());
        assertEquals(List.of(), Ui.get(() -> List.copyOf(closed)));
        Ui.run(() -> model.retry());
        story.starts();
        answer(question, 0, () -> closed.add("third"));
        answer(question, 1, () -> closed.add("fourth"));
        story.ends(Event.Outcome.CANCELLED);
        Ui.await("the run has ended", () -> !model.atWork());
        assertEquals(List.of("fourth"), Ui.get(() -> List.copyOf(closed)), "once, by the last answer");
    }

    private static String answer(ClosingQuestion question, int choice, Runnable close) {
        Alert alert = Ui.get(() -> question.ask(null, close));
        Ui.run(() -> ((Button) alert.getDialogPane()
                        .lookupButton(alert.getButtonTypes().get(choice)))
                .fire());
        return alert.getButtonTypes().get(choice).getText();
    }
}
