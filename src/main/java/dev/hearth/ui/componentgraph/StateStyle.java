// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.kordamp.ikonli.javafx.FontIcon;

/** Gives each state an icon and a colour. */
final class StateStyle {
    private static final List<String> TONES = List.of("idle", "planned", "busy", "good", "warn", "bad");

    private StateStyle() {}

    /** Sets the pseudo-class that colours the node and the state labels inside it. */
    static void applyTone(Node node, ComponentState state) {
        String tone = switch (state) {
            case NOT_CHECKED, WAITING, UNKNOWN, INCOMPLETE -> "idle";
            case PLANNED -> "planned";
            case CHECKING, INSTALLING, UPDATING -> "busy";
            case UP_TO_DATE, INSTALLED, HEALTHY, READY -> "good";
            case STALLED, DEGRADED -> "warn";
            case BLOCKED, FAILED, DOWN, NOT_READY -> "bad";
        };
        TONES.forEach(each -> node.pseudoClassStateChanged(PseudoClass.getPseudoClass(each), each.equals(tone)));
    }

    /** Creates a label for {@link #show}. */
    static Label createLabel() {
        Label label = Labels.wrapping("", "component-state");
        label.setGraphic(Icon.PENDING.create());
        return label;
    }

    static void show(Label label, ComponentState state, String text) {
        label.setText(text);
        icon(state).applyTo((FontIcon) label.getGraphic());
        applyTone(label, state);
    }

    private static Icon icon(ComponentState state) {
        return switch (state) {
            case NOT_CHECKED, UNKNOWN -> Icon.NOT_CHECKED;
            case WAITING -> Icon.PENDING;
            case INCOMPLETE -> Icon.CANCELLED;
            case PLANNED -> Icon.WOULD_CHANGE;
            case CHECKING -> Icon.SEARCH;
            case INSTALLING, UPDATING -> Icon.RUNNING;
            case UP_TO_DATE, INSTALLED, HEALTHY, READY -> Icon.OK;
            case STALLED, DEGRADED -> Icon.WARNING;
            case BLOCKED, FAILED, DOWN, NOT_READY -> Icon.ERROR;
        };
    }
}
