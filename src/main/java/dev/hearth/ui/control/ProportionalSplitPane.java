// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;

/**
 * A split pane that keeps its proportions when it is resized. The standard pane adds the same number of pixels to each
 * item, so its divider positions depend on the sequence of earlier sizes.
 */
public final class ProportionalSplitPane extends SplitPane {
    private double[] positions;
    private double lastSize;
    private boolean userAdjusted;

    /**
     * Creates the pane.
     *
     * @param positions the divider positions, from 0 to 1, until the user drags them
     */
    public ProportionalSplitPane(Orientation orientation, double[] positions, Node... items) {
        super(items);
        this.positions = positions.clone();
        setOrientation(orientation);
        setDividerPositions(positions);
        addEventHandler(MouseEvent.MOUSE_RELEASED, released -> {
            if (released.getTarget() instanceof Node node
                    && node.getStyleClass().contains("split-pane-divider")) {
                this.positions = getDividerPositions();
                userAdjusted = true;
            }
        });
    }

    /** Changes the divider positions unless the user has dragged a divider. */
    public void setDefaultPositions(double... newPositions) {
        if (!userAdjusted) {
            positions = newPositions.clone();
            setDividerPositions(positions);
        }
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        double currentSize = getOrientation() == Orientation.HORIZONTAL ? getWidth() : getHeight();
        if (currentSize != lastSize) {
            lastSize = currentSize;
            setDividerPositions(positions);
            super.layoutChildren();
        }
    }
}
