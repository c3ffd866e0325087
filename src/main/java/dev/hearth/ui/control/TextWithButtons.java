// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/** Lays out a text and its buttons on one line if both fit, otherwise with the buttons below. */
public final class TextWithButtons extends Region {
    private static final double GAP = 12;
    private final Label text;
    private final FlowPane buttons;

    public TextWithButtons(Label text, FlowPane buttons) {
        this.text = text;
        this.buttons = buttons;
        getChildren().addAll(text, buttons);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /** Requires no minimum width from the parent, because the content adapts to any width. */
    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return (text.isManaged() ? text.prefWidth(-1) + GAP : 0) + buttonRowWidth();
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
        return fitsOnOneLine(width)
                ? Math.max(text.prefHeight(-1), buttons.prefHeight(buttonRowWidth()))
                : text.prefHeight(width) + buttons.getVgap() + buttons.prefHeight(width);
    }

    /** Returns the width of the buttons on one line. A FlowPane's own preferred width is only its wrap length. */
    private double buttonRowWidth() {
        List<Node> managed =
                buttons.getChildren().stream().filter(Node::isManaged).toList();
        return managed.stream()
                        .mapToDouble(button -> Math.ceil(button.prefWidth(-1)))
                        .sum()
                + (managed.size() - 1) * buttons.getHgap();
    }

    private boolean fitsOnOneLine(double width) {
        return width < 0 || computePrefWidth(-1) <= width;
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        if (!text.isManaged()) {
            layoutInArea(buttons, 0, 0, width, getHeight(), 0, HPos.LEFT, VPos.TOP);
        } else if (fitsOnOneLine(width)) {
            layoutInArea(text, 0, 0, width - GAP - buttonRowWidth(), getHeight(), 0, HPos.LEFT, VPos.CENTER);
            layoutInArea(
                    buttons, width - buttonRowWidth(), 0, buttonRowWidth(), getHeight(), 0, HPos.LEFT, VPos.CENTER);
        } else {
            double top = text.prefHeight(width);
            layoutInArea(text, 0, 0, width, top, 0, HPos.LEFT, VPos.TOP);
            layoutInArea(buttons, 0, top + buttons.getVgap(), width, buttons.prefHeight(width), 0, HPos.LEFT, VPos.TOP);
        }
    }
}
