// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.ui.fx.Icon;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** An icon with a wrapping text next to it. */
public final class IconText extends HBox {
    public IconText(Icon icon, String iconStyle, String text, String... styleClasses) {
        super(10);
        Label label = Labels.wrapping(text, styleClasses);
        HBox.setHgrow(label, Priority.ALWAYS);
        setAlignment(Pos.TOP_LEFT);
        getChildren().addAll(icon.create(iconStyle), label);
    }
}
