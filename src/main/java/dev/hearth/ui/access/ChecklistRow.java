// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.ExpandButton;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;

/** One item of a checklist: its state, a title, a sentence and its buttons, with details that can be expanded. */
final class ChecklistRow extends VBox {

    private final Texts texts;
    private final StackPane mark = new StackPane();
    private final Label title;
    private final Label sentence = Labels.wrapping("", "h-muted");
    private final HBox actions = new HBox(10);
    private final VBox problems = new VBox(6);
    private final VBox details = new VBox(8);
    private final ExpandButton expand;

    ChecklistRow(String id, String title, Texts texts) {
        super(8);
        this.texts = texts;
        this.title = Labels.wrapping(title, "h-title");
        setId(id);
        getStyleClass().add("checklist-row");
        sentence.setId(id + "-text");
        mark.getStyleClass().add("checklist-mark");
        String detailsName = texts.get("done.details") + ": " + title;
        expand = new ExpandButton(id + "-more", detailsName, detailsName, false, details);
        expand.getStyleClass().add("checklist-expand");
        expand.setVisible(false);
        HBox heading = new HBox(2, this.title, expand);
        heading.setAlignment(Pos.CENTER_LEFT);
        VBox text = new VBox(2, heading, sentence);
        text.setMinWidth(0);
        HBox.setHgrow(text, Priority.ALWAYS);
        actions.setAlignment(Pos.CENTER_RIGHT);
        actions.setMinWidth(USE_PREF_SIZE);
        HBox line = new HBox(14, mark, text, actions);
        line.setAlignment(Pos.CENTER_LEFT);
        problems.managedProperty().bind(problems.visibleProperty());
        problems.setVisible(false);
        List.of(problems, details).forEach(part -> part.getStyleClass().add("checklist-details"));
        getChildren().addAll(line, problems, details);
    }

    /** Shows the item's state. An item is done only if Hearth did or checked it. */
    void show(boolean done, String text, List<Problem> found) {
        mark.getChildren().setAll(done ? Icon.OK.create("h-done") : new Circle(9));
        title.setAccessibleText(title.getText() + ": " + texts.get(done ? "done.item.done" : "done.item.open"));
        sentence.setText(text);
        problems.getChildren()
                .setAll(found.stream()
                        .map(problem -> ProblemView.of(problem, texts))
                        .toList());
        problems.setVisible(!found.isEmpty());
    }

    /** Adds a button with the help text {@code help.<key>}. It takes no space while it is hidden. */
    Button addButton(String id, String key, Runnable action) {
        Button button = Buttons.withHelp(Buttons.of(id, texts.get(key), action), texts.get("help." + key));
        button.managedProperty().bind(button.visibleProperty());
        actions.getChildren().add(button);
        return button;
    }

    void focusExpandButton() {
        expand.requestFocus();
    }

    /** Adds content that is shown when the item is expanded. */
    void addDetails(Node... content) {
        details.getChildren().addAll(content);
        expand.setVisible(true);
    }
}
