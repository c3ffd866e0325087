// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import javafx.scene.Node;
import javafx.scene.layout.VBox;

/**
 * A VBox that measures what is in it once a layout. The toolkit asks a column of lines that wrap for its least and for
 * its preferred height, and the column asks each column in it for both again: words four columns deep were measured
 * sixteen times.
 */
public class Column extends VBox {
    private double least;
    private double preferred;
    /** For which width; NaN as long as it was not asked for. */
    private double leastAt = Double.NaN;

    private double preferredAt = Double.NaN;

    public Column(Node... parts) {
        super(parts);
    }

    /** @param spacing between its parts, in pixels */
    public Column(double spacing, Node... parts) {
        super(spacing, parts);
    }

    @Override
    protected double computeMinHeight(double width) {
        if (width != leastAt) {
            least = super.computeMinHeight(width);
            leastAt = width;
        }
        return least;
    }

    @Override
    protected double computePrefHeight(double width) {
        if (width != preferredAt) {
            preferred = super.computePrefHeight(width);
            preferredAt = width;
        }
        return preferred;
    }

    /** Whatever changes in it comes here, as the toolkit's own memory of sizes requires, too. */
    @Override
    public void requestLayout() {
        leastAt = Double.NaN;
        preferredAt = Double.NaN;
        super.requestLayout();
    }
}
