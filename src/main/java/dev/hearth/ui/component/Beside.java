// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/** A text and its buttons: in one line where both fit, else the buttons below. */
public final class Beside extends Region {
    private static final double GAP = 12;
    private final Label text;
    private final FlowPane buttons;

    public Beside(Label text, FlowPane buttons) {
        this.text = text;
        this.buttons = buttons;
        getChildren().addAll(text, buttons);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /** What is in it adapts to any width. */
    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return (text.isManaged() ? text.prefWidth(-1) + GAP : 0) + line();
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        if (!text.isManaged()) {
            return buttons.prefHeight(width);
        }
        return fits(width)
                ? Math.max(text.prefHeight(-1), buttons.prefHeight(line()))
                : text.prefHeight(width) + buttons.getVgap() + buttons.prefHeight(width);
    }

    /** Of the buttons in one line; a FlowPane's own answer is the length at which it would like to wrap. */
    private double line() {
        List<Node> managed =
                buttons.getChildren().stream().filter(Node::isManaged).toList();
        return managed.stream()
                        .mapToDouble(button -> Math.ceil(button.prefWidth(-1)))
                        .sum()
                + (managed.size() - 1) * buttons.getHgap();
    }

    private boolean fits(double width) {
        return width < 0 || computePrefWidth(-1) <= width;
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        if (!text.isManaged()) {
            layoutInArea(buttons, 0, 0, width, getHeight(), 0, HPos.LEFT, VPos.TOP);
        } else if (fits(width)) {
            layoutInArea(text, 0, 0, width - GAP - line(), getHeight(), 0, HPos.LEFT, VPos.CENTER);
            layoutInArea(buttons, width - line(), 0, line(), getHeight(), 0, HPos.LEFT, VPos.CENTER);
        } else {
            double top = text.prefHeight(width);
            layoutInArea(text, 0, 0, width, top, 0, HPos.LEFT, VPos.TOP);
            layoutInArea(buttons, 0, top + buttons.getVgap(), width, buttons.prefHeight(width), 0, HPos.LEFT, VPos.TOP);
        }
    }
}
