// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.geometry.NodeOrientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Creates labels and spacers. */
public final class Labels {
    private static final String MONOSPACE = "h-mono";

    private Labels() {}

    public static Label wrapping(String text, String... styleClasses) {
        Label label = singleLine(text, styleClasses);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /** Creates a single-line label that is truncated with an ellipsis if space is short. */
    public static Label singleLine(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return orientMonospace(label);
    }

    /** Applies the monospace font used for addresses, paths and commands. */
    public static <T extends Node> T monospace(T node) {
        node.getStyleClass().add(MONOSPACE);
        return orientMonospace(node);
    }

    /**
     * Makes a monospace node left-to-right, because addresses, paths and commands read that way in every language. Call
     * this after setting the style classes.
     */
    static <T extends Node> T orientMonospace(T node) {
        if (node.getStyleClass().contains(MONOSPACE)) {
            node.setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        }
        return node;
    }

    /** Creates a single-line label bound to a value. */
    public static Label bound(ObservableValue<String> text, String... styleClasses) {
        Label label = singleLine("", styleClasses);
        label.textProperty().bind(text);
        return label;
    }

    /** Appends a full stop if the text has no final punctuation, as may be the case with raw command output. */
    public static String withFullStop(String text) {
        return text.isBlank() || ".!?:…".indexOf(text.charAt(text.length() - 1)) >= 0 ? text : text + ".";
    }

    /** Creates a region that takes all available width. */
    public static Region spacer() {
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        return spacer;
    }
}
