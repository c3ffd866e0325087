// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.scene.Node;
import javafx.scene.layout.VBox;

/**
 * A VBox that measures its children once per layout. JavaFX asks a box of wrapping labels for both its minimum and its
 * preferred height, and the box asks each nested box for both again. Without the cache, text four levels deep is
 * measured sixteen times.
 */
public class CachingVBox extends VBox {
    private double cachedMinHeight;
    private double cachedPrefHeight;
    /** The width that the cached height is valid for, or NaN if nothing is cached. */
    private double minHeightWidth = Double.NaN;

    private double prefHeightWidth = Double.NaN;

    public CachingVBox(Node... children) {
        super(children);
    }

    /**
     * Creates the box.
     *
     * @param spacing the space between children, in pixels
     */
    public CachingVBox(double spacing, Node... children) {
        super(spacing, children);
    }

    @Override
    protected double computeMinHeight(double width) {
        if (width != minHeightWidth) {
            cachedMinHeight = super.computeMinHeight(width);
            minHeightWidth = width;
        }
        return cachedMinHeight;
    }

    @Override
    protected double computePrefHeight(double width) {
        if (width != prefHeightWidth) {
            cachedPrefHeight = super.computePrefHeight(width);
            prefHeightWidth = width;
        }
        return cachedPrefHeight;
    }

    /**
     * Clears the cached heights. Every change of the content calls this method; JavaFX clears its own size cache in the
     * same way.
     */
    @Override
    public void requestLayout() {
        minHeightWidth = Double.NaN;
        prefHeightWidth = Double.NaN;
        super.requestLayout();
    }
}
