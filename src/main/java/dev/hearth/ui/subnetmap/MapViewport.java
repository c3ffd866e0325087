// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.Cidr;

/**
 * The visible part of a subnet: a power-of-two number of consecutive addresses that starts at the beginning of a row.
 * It is therefore also contiguous on the overview bar.
 *
 * @param total the number of cells in the subnet
 * @param first the first visible cell
 * @param grid the arrangement of the visible cells
 */
record MapViewport(int total, int first, MapGrid grid) {
    /** At maximum zoom, 2^8 cells are visible with their numbers. */
    static final int MAX_ZOOM_BITS = 8;

    private static final int ZOOM_STEP_BITS = 2;

    static MapViewport wholeSubnet(Cidr subnet) {
        int total = 1 << (32 - subnet.prefix());
        return new MapViewport(total, 0, MapGrid.of(total));
    }

    /** Returns whether the subnet has more cells than can be shown with numbers. */
    boolean isLargeSubnet() {
        return log2(total) > MAX_ZOOM_BITS;
    }

    boolean showsWholeSubnet() {
        return grid.cells() == total;
    }

    boolean isFullyZoomedIn() {
        return log2(grid.cells()) <= MAX_ZOOM_BITS;
    }

    int last() {
        return first + grid.cells() - 1;
    }

    boolean contains(int cell) {
        return first <= cell && cell <= last();
    }

    /**
     * Returns a viewport with a quarter of the addresses or four times as many. The cell {@code anchor} keeps its
     * position as far as possible.
     */
    MapViewport zoomed(boolean zoomIn, int anchor) {
        int bits = log2(grid.cells()) + (zoomIn ? -ZOOM_STEP_BITS : ZOOM_STEP_BITS);
        int cells = 1 << Math.clamp(bits, Math.min(MAX_ZOOM_BITS, log2(total)), log2(total));
        long before = (long) (anchor - first) * cells / grid.cells();
        return new MapViewport(total, 0, MapGrid.of(cells)).startingAt((int) (anchor - before));
    }

    /** Returns a viewport of the same size that starts at the row of {@code cell}. */
    MapViewport startingAt(int cell) {
        int row = Math.clamp(cell, 0, total - grid.cells()) / grid.columns();
        return new MapViewport(total, row * grid.columns(), grid);
    }

    MapViewport scrolled(int rows) {
        return startingAt(first + rows * grid.columns());
    }

    /** Returns this viewport, scrolled as little as needed to show the cell. */
    MapViewport revealing(int cell) {
        return cell < first
                ? startingAt(cell)
                : cell > last() ? startingAt(cell - grid.cells() + grid.columns()) : this;
    }

    private static int log2(int cells) {
        return Integer.numberOfTrailingZeros(cells);
    }
}
