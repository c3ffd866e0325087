// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import java.util.OptionalInt;

/**
 * The pixel positions of the cells of a viewport.
 *
 * @param left the margin for row labels
 * @param top the margin for a first row label that is taller than its row
 * @param pitch the distance from one cell to the next
 */
record MapGeometry(MapViewport viewport, double left, double top, double pitch) {
    private static final double MAX_PITCH = 64;
    private static final double TOP_MARGIN = 4;
    private static final double SHORT_LABEL_WIDTH = 36;
    private static final double LONG_LABEL_WIDTH = 64;
    /** The smallest cell pitches at which cells are separated by a narrow gap and by a wide gap. */
    private static final double MIN_PITCH_FOR_GAP = 4;

    private static final double MIN_PITCH_FOR_WIDE_GAP = 12;

    static MapGeometry of(MapViewport viewport, double width, double height) {
        double left = viewport.isLargeSubnet() ? LONG_LABEL_WIDTH : SHORT_LABEL_WIDTH;
        double available = Math.max(
                0.5,
                Math.min(
                        (width - left) / viewport.grid().columns(),
                        (height - 2 * TOP_MARGIN) / viewport.grid().rows()));
        return new MapGeometry(
                viewport, left, TOP_MARGIN, available >= 2 ? Math.floor(Math.min(available, MAX_PITCH)) : available);
    }

    double width() {
        return viewport.grid().columns() * pitch;
    }

    double height() {
        return viewport.grid().rows() * pitch;
    }

    double gap() {
        return pitch >= MIN_PITCH_FOR_WIDE_GAP ? 2 : pitch >= MIN_PITCH_FOR_GAP ? 1 : 0;
    }

    /** Returns the side length of a painted cell. */
    double cellSize() {
        return pitch - gap();
    }

    double x(int index) {
        return left + viewport.grid().column(index - viewport.first()) * pitch;
    }

    double y(int index) {
        return top + viewport.grid().row(index - viewport.first()) * pitch;
    }

    /** Returns the subnet cell at a position, or empty if the position is outside the grid. */
    OptionalInt cellAt(double x, double y) {
        OptionalInt inside = viewport.grid().cell(column(x), row(y));
        return inside.isPresent() ? OptionalInt.of(viewport.first() + inside.getAsInt()) : inside;
    }

    /** Returns the cell nearest to a position. */
    int nearestCell(double x, double y) {
        int column = Math.clamp(column(x), 0, viewport.grid().columns() - 1);
        int row = Math.clamp(row(y), 0, viewport.grid().rows() - 1);
        return viewport.first() + row * viewport.grid().columns() + column;
    }

    private int column(double x) {
        return (int) Math.floor((x - left) / pitch);
    }

    private int row(double y) {
        return (int) Math.floor((y - top) / pitch);
    }
}
