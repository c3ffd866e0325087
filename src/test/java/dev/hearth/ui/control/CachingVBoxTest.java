// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;

/** Tests the size cache without a window, which measuring does not need. */
class CachingVBoxTest {
    /** Behaves like wrapping text: the wider it is, the less height it needs. */
    private static final class WrappingRegion extends Region {
        private int measureCount;
        private double area = 20_000;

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
            measureCount++;
            return area / width;
        }

        private void grow(double extraArea) {
            area += extraArea;
            requestLayout();
        }
    }

    private final WrappingRegion line = new WrappingRegion();
    private final CachingVBox page = new CachingVBox(new CachingVBox(new CachingVBox(new CachingVBox(line))));

    @Test
    void doesNotRemeasureNestedContentAtEachLevel() {
        page.resize(200, 400);
        page.layout();
        assertEquals(100, line.getHeight());
        assertTrue(line.measureCount <= 8, () -> "measured " + line.measureCount + " times");
    }

    @Test
    void remeasuresWhenContentOrWidthChanges() {
        assertEquals(100, page.prefHeight(200));
        assertEquals(200, page.prefHeight(100));
        line.grow(20_000);
        assertEquals(400, page.prefHeight(100));
        assertEquals(400, page.minHeight(100));
    }
}
