// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.ui.fx.Icon;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** A card with an icon and a title. */
public final class Card extends VBox {
    private final HBox header;
    private final Label title;

    public Card(Icon icon, String title, Node... content) {
        getStyleClass().add("h-card");
        setSpacing(12);
        this.title = Labels.singleLine(title, "h-title");
        header = new HBox(10, icon.create(), this.title, Labels.spacer());
        header.setAlignment(Pos.CENTER_LEFT);
        header.setMinHeight(32);
        header.getStyleClass().add("h-card-title");
        getChildren().add(header);
        getChildren().addAll(content);
    }

    /** Adds controls to the right of the title. */
    public Card withHeaderControls(Node... controls) {
        header.getChildren().addAll(controls);
        return this;
    }

    public Label title() {
        return title;
    }
}
