// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** A label with a second one at the right edge, or below it if the line is too narrow for both. */
final class SplitLine extends Region {
    private static final double GAP = 6;

    private final Label start;
    private final Label end;
    private final double indent;

    /** @param indent the indent of the second label when it is below the first */
    SplitLine(Label start, Label end, double indent) {
        this.start = start;
        this.end = end;
        this.indent = indent;
        getChildren().addAll(start, end);
    }

    private boolean fitsOneLine(double width) {
        return width < 0
                || end.getText().isEmpty()
                || snapSizeX(start.prefWidth(-1)) + GAP + snapSizeX(end.prefWidth(-1)) <= width;
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        return snapSizeY(start.prefHeight(width))
                + (fitsOneLine(width) ? 0 : snapSizeY(end.prefHeight(width - indent)));
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        double first = snapSizeY(start.prefHeight(width));
        layoutInArea(start, 0, 0, width, first, 0, HPos.LEFT, VPos.CENTER);
        if (fitsOneLine(width)) {
            layoutInArea(end, 0, 0, width, first, 0, HPos.RIGHT, VPos.CENTER);
        } else {
            layoutInArea(end, indent, first, width - indent, getHeight() - first, 0, HPos.LEFT, VPos.TOP);
        }
    }
}
