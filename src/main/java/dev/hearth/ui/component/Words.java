// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import javafx.beans.value.ObservableValue;
import javafx.geometry.NodeOrientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Labels and the room between them. */
public final class Words {
    private static final String EXACT = "h-mono";

    private Words() {}

    /** A label that may break its lines. */
    public static Label of(String text, String... styleClasses) {
        Label label = line(text, styleClasses);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /** A label in one line, cut off with dots where there is no room. */
    public static Label line(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return directed(label);
    }

    /** In the face of addresses, paths and commands. */
    public static <T extends Node> T exact(T node) {
        node.getStyleClass().add(EXACT);
        return directed(node);
    }

    /**
     * Addresses, paths and commands go from left to right in every language; to be asked once a node has its style
     * classes.
     */
    static <T extends Node> T directed(T node) {
        if (node.getStyleClass().contains(EXACT)) {
            node.setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        }
        return node;
    }

    /** A label in one line that follows a value. */
    public static Label following(ObservableValue<String> text, String... styleClasses) {
        Label label = line("", styleClasses);
        label.textProperty().bind(text);
        return label;
    }

    /** What was found, with a full stop where it has none: it may be a machine's own words. */
    public static String sentence(String found) {
        return found.isBlank() || ".!?:…".indexOf(found.charAt(found.length() - 1)) >= 0 ? found : found + ".";
    }

    /** Takes all the room that there is. */
    public static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }
}
