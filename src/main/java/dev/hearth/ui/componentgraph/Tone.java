// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.kordamp.ikonli.javafx.FontIcon;

/** The colour and icon of a state. */
public enum Tone {
    /** Not started. A card has a dashed outline. */
    WAITING(Icon.PENDING),
    PLANNED(Icon.PLANNED),
    UNKNOWN(Icon.NOT_CHECKED),
    STOPPED(Icon.CANCELLED),
    BUSY(Icon.RUNNING),
    GOOD(Icon.OK),
    WARNING(Icon.WARNING),
    BAD(Icon.ERROR);

    private final Icon icon;

    Tone(Icon icon) {
        this.icon = icon;
    }

    /** Creates a label for {@link #show}. */
    public static Label createLabel(String styleClass) {
        Label label = Labels.wrapping("", "tone-label", styleClass);
        label.setGraphic(Icon.PENDING.create());
        return label;
    }

    /** Shows a text with this tone's icon and colour. */
    public void show(Label label, String text) {
        label.setText(text);
        icon.applyTo((FontIcon) label.getGraphic());
        applyTo(label);
    }

    /** Sets this tone's pseudo-class and clears those of the others. */
    public void applyTo(Node node) {
        for (Tone each : values()) {
            node.pseudoClassStateChanged(PseudoClass.getPseudoClass(EnumIds.of(each)), each == this);
        }
    }
}
