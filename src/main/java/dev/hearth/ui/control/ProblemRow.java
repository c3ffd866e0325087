// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows a problem in full, with its raw message, its fix and a Copy button. */
public final class ProblemRow extends HBox {
    private final VBox column;

    public ProblemRow(Problem problem, Texts texts) {
        ProblemText text = ProblemText.of(problem, texts);
        String style = styleClass(problem.severity());
        column = new VBox(3, Labels.wrapping(text.title(), "h-strong"));
        column.getChildren().addAll(ProblemViews.description(text, texts));
        column.getChildren().add(Labels.wrapping(text.fix(), "h-fix"));
        Button copy = ProblemViews.copyButton(
                "problem-" + problem.code().id() + "-copy", () -> text.toPlainText(texts), texts);
        HBox.setHgrow(column, Priority.ALWAYS);
        setSpacing(10);
        setPadding(new Insets(10, 12, 10, 12));
        getStyleClass().addAll("h-problem", style + "-ground");
        getChildren().addAll(icon(problem.severity()).create(style), column, copy);
        setAccessibleText(text.title() + ". " + text.found() + " " + text.fix());
    }

    /** Adds a button that leads to where the problem can be fixed. */
    public ProblemRow withAction(Button button) {
        VBox.setMargin(button, new Insets(5, 0, 0, 0));
        column.getChildren().add(button);
        return this;
    }

    public static Icon icon(Severity severity) {
        return switch (severity) {
            case BLOCKING -> Icon.ERROR;
            case SHOULD_FIX -> Icon.WARNING;
            case INFO -> Icon.INFO;
        };
    }

    public static String styleClass(Severity severity) {
        return switch (severity) {
            case BLOCKING -> "h-failed";
            case SHOULD_FIX -> "h-warn";
            case INFO -> "h-running";
        };
    }
}
