// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Creates labelled dialog fields whose values are not part of a plan. */
public final class DialogField {
    private DialogField() {}

    /**
     * Creates a text field row.
     *
     * @param onEnter the action for the Enter key
     */
    public static HBox of(String id, TextField input, String name, StringProperty text, Runnable onEnter) {
        input.setId(id);
        input.setAccessibleText(name);
        input.textProperty().bindBidirectional(text);
        input.setOnAction(event -> onEnter.run());
        HBox.setHgrow(input, Priority.ALWAYS);
        return row(name, input);
    }

    public static HBox row(String name, Node input) {
        Label label = Labels.singleLine(name, "h-field-label");
        label.setLabelFor(input);
        HBox row = new HBox(8, label, input);
        row.getStyleClass().add("h-field");
        return row;
    }
}
