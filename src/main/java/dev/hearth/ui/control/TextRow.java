// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.fx.LazyTooltip;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * A labelled text field with its hint or validation problem below it. Its text keys are {@code input.<key>},
 * {@code .hint} and {@code .example}.
 */
public final class TextRow extends HBox {
    private final TextField input;
    private final VBox column;
    private final FieldModel model;
    private final Texts texts;
    private final String name;
    private String hint;
    private FieldMessage note;

    /**
     * Creates the row.
     *
     * @param key the field's path in the text bundle, such as {@code network.vip}; with hyphens instead of dots it is
     *     also the control's id
     */
    public TextRow(FieldModel model, String key, Texts texts, String... styleClasses) {
        this(new TextField(), model, key, texts, styleClasses);
    }

    private TextRow(TextField input, FieldModel model, String key, Texts texts, String... styleClasses) {
        this.input = input;
        this.model = model;
        this.texts = texts;
        this.name = texts.get("input." + key);
        this.hint = texts.get("input." + key + ".hint");
        this.note = new FieldMessage(hint, texts);
        input.setId(key.replace('.', '-'));
        input.setAccessibleHelp(hint);
        input.setPromptText(texts.get("input." + key + ".example"));
        input.getStyleClass().addAll(styleClasses);
        Labels.orientMonospace(input);
        input.textProperty().bindBidirectional(model.textProperty());
        input.focusedProperty().addListener((observable, oldValue, newValue) -> {
            if (oldValue) {
                model.markTouched();
            }
        });
        Label label = Labels.wrapping(name, "h-field-label");
        label.setLabelFor(input);
        column = new CachingVBox(3, input, note);
        HBox.setHgrow(column, Priority.ALWAYS);
        getChildren().addAll(label, column);
        getStyleClass().add("h-field");
        setAlignment(Pos.TOP_LEFT);
        managedProperty().bind(visibleProperty());
        model.problemProperty().addListener((observable, oldValue, newValue) -> showProblem(newValue));
        showProblem(model.problemProperty().get());
    }

    /** Creates a password field. The input is masked, and the model passes it to the secret store. */
    public static TextRow secret(FieldModel model, String key, Texts texts) {
        return new TextRow(new PasswordField(), model, key, texts).compact();
    }

    /** Shows the hint as a tooltip, so that the line below the field appears only for a problem. */
    public TextRow compact() {
        note = new FieldMessage("", texts);
        column.getChildren().setAll(input, note);
        LazyTooltip.install(input, hint);
        showProblem(model.problemProperty().get());
        return this;
    }

    /** Replaces the hint while the given value is not empty. */
    public TextRow withHintOverride(ObservableValue<String> override) {
        String defaultHint = hint;
        override.subscribe(text -> {
            hint = text.isEmpty() ? defaultHint : text;
            input.setAccessibleHelp(hint);
            note.setHint(hint);
            showProblem(model.problemProperty().get());
        });
        return this;
    }

    /** Removes the label, for use in a table with column headers. */
    public TextRow withoutLabel() {
        getChildren().setAll(column);
        return compact();
    }

    /** Shows the default value as the prompt, or the example if the default is empty. */
    public TextRow withDefault(ObservableValue<String> defaultValue) {
        String example = input.getPromptText();
        input.promptTextProperty().bind(defaultValue.map(text -> text.isEmpty() ? example : text));
        return this;
    }

    public TextField input() {
        return input;
    }

    public FieldModel model() {
        return model;
    }

    private void showProblem(Optional<Problem> problem) {
        boolean blocks = problem.isPresent() && problem.get().isBlocking();
        input.pseudoClassStateChanged(Styles.STATE_DANGER, blocks);
        input.pseudoClassStateChanged(Styles.STATE_WARNING, problem.isPresent() && !blocks);
        String message = note.show(problem);
        input.setAccessibleText(message.isEmpty() || message.equals(hint) ? name : name + ". " + message);
    }
}
