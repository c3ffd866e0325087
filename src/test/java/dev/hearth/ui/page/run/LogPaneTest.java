// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class LogPaneTest {
    private final Story story = new Story(3);

    private Stage open() {
        RunViewModel model =
                new RunViewModel(story.bench(), story.draft, Texts.in(Locale.ENGLISH), story::now, new FrameRelay());
        story.draft.preparedProperty().set(Optional.of(story.prepared));
        return Ui.get(() -> {
            LogPane pane = new LogPane(model);
            pane.show(GraphModel.of(story.plan()));
            Stage shown = Screenshots.show(Theme.LIGHT, pane, 400, 240);
            model.entered();
            return shown;
        });
    }

    /** The pane is narrow, and names of steps are long. */
    @Test
    void howAStepStandsIsReadBeforeItsName() {
        Stage stage = open();
        story.starts()
                .fails(
                        "node1/connect",
                        Problem.blocking(ProblemCode.SSH_UNREACHABLE, Map.of("host", "192.168.5.11", "port", "22")));
        Ui.await(
                "it is said",
                () -> stage.getScene().getRoot().lookupAll("#run-log .list-cell").stream()
                        .anyMatch(cell -> String.valueOf(((ListCell<?>) cell).getText())
                                .endsWith(" Failed node1/connect: 192.168.5.11 does not answer")));
        Ui.run(stage::close);
    }

    @Test
    void anotherFilterLeadsFromWhatWasWatchedToTheEnd() {
        Stage stage = open();
        story.untilJoins().joining("node2/join-server", 1).says("node2/join-server", "a line");
        ListView<?> log = (ListView<?>) stage.getScene().lookup("#run-log");
        Ui.await(
                "it joins",
                () -> !log.getItems().isEmpty()
                        && log.getItems().getLast() instanceof LogRow row
                        && row.step().equals("node2/join-server")
                        && row.folds());
        Ui.run(() -> {
            log.requestFocus();
            log.getSelectionModel().clearAndSelect(log.getItems().size() - 1);
        });
        new Keyboard(stage).press(KeyCode.ENTER);
        Ui.await("it is unfolded", () -> ((LogRow) log.getItems().getLast()).inner());
        Ui.run(() -> List.of("join", "").forEach(((TextField) stage.getScene().lookup("#run-log-search"))::setText));
        story.says("node2/join-server", "one line more").joining("node3/join-server", 1);
        Ui.await(
                "the newest is in sight",
                () -> log.lookupAll(".list-cell").stream()
                        .map(ListCell.class::cast)
                        .anyMatch(cell -> cell.isVisible()
                                && cell.getItem() instanceof LogRow row
                                && row.step().equals("node3/join-server")));
        Ui.run(stage::close);
    }
}
