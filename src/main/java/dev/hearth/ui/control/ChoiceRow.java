// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.draft.FieldModel;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * A labelled field for selecting one of a few choices. Its text keys are {@code input.<key>} and
 * {@code input.<key>.<choice>}.
 */
public final class ChoiceRow extends HBox {
    private final FieldModel model;
    private final ObservableValue<String> defaultValue;
    private final List<String> choices;
    private final SegmentedControl control;
    private final Label label;
    private final VBox column;

    /**
     * @param choices the possible values in the draft; the first choice is also selected when the draft value is empty
     */
    public ChoiceRow(FieldModel model, String key, Texts texts, String... choices) {
        this(model, new SimpleStringProperty(""), key, texts, choices);
    }

    /**
     * Creates the row with a default.
     *
     * @param defaultValue the value that applies while the draft value is empty
     */
    public ChoiceRow(
            FieldModel model, ObservableValue<String> defaultValue, String key, Texts texts, String... choices) {
        this.model = model;
        this.defaultValue = defaultValue;
        this.choices = List.of(choices);
        String name = texts.get("input." + key);
        control = new SegmentedControl(
                key.replace('.', '-'),
                name,
                this.choices,
                this.choices.stream()
                        .map(choice -> texts.get("input." + key + "." + choice))
                        .toList());
        control.onSelected(index -> {
            model.textProperty().set(this.choices.get(index));
            model.markTouched();
        });
        FieldMessage note = new FieldMessage("", texts);
        label = Labels.singleLine(name, "h-field-label");
        column = new VBox(3, control, note);
        getChildren().addAll(label, column);
        getStyleClass().add("h-field");
        model.textProperty().addListener((observable, oldValue, newValue) -> refresh());
        defaultValue.addListener((observable, oldValue, newValue) -> refresh());
        model.problemProperty().addListener((observable, oldValue, newValue) -> note.show(newValue));
        note.show(model.problemProperty().get());
        refresh();
    }

    public FieldModel model() {
        return model;
    }

    public void focusSelected() {
        AdvancedSection.reveal(this);
        control.focusSelected();
    }

    /** Places the label above the choices, so that many choices have space for their full text. */
    public ChoiceRow withLabelAbove() {
        control.withFullLabels();
        label.getStyleClass().remove("h-field-label");
        getChildren().setAll(new VBox(4, label, column));
        return this;
    }

    private void refresh() {
        String text = model.textProperty().get();
        control.select(Math.max(0, choices.indexOf(text.isEmpty() ? defaultValue.getValue() : text)));
    }
}
