// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import java.util.OptionalInt;

/**
 * The pixel positions of the cells of a viewport.
 *
 * @param left the margin for row labels
 * @param top the margin for a first row label that is taller than its row
 * @param pitchX the distance from one column to the next
 * @param pitchY the distance from one row to the next
 */
record MapGeometry(MapViewport viewport, double left, double top, double pitchX, double pitchY) {
    private static final double MAX_PITCH = 160;
    private static final double TOP_MARGIN = 4;

    private static final double ROW_LABEL_WIDTH = 64;
    private static final double SHORT_ROW_LABEL_WIDTH = 34;
    /** The smallest cell that holds a readable three-digit number. */
    private static final double MIN_NUMBERED_CELL_WIDTH = 20;

    private static final double MIN_NUMBERED_CELL_HEIGHT = 11;
    /** The smallest cell pitches at which cells are separated by a narrow gap and by a wide gap. */
    private static final double MIN_PITCH_FOR_GAP = 4;

    private static final double MIN_PITCH_FOR_WIDE_GAP = 12;

    /**
     * Stretches the grid over the given area. Rows are labelled in a large subnet, and if cells are too small for
     * numbers.
     */
    static MapGeometry of(MapViewport viewport, double width, double height) {
        if (viewport.isLargeSubnet()) {
            return of(viewport, ROW_LABEL_WIDTH, width, height);
        }
        MapGeometry fullWidth = of(viewport, 0, width, height);
        return fullWidth.fitsNumbers() ? fullWidth : of(viewport, SHORT_ROW_LABEL_WIDTH, width, height);
    }

    private static MapGeometry of(MapViewport viewport, double left, double width, double height) {
        return new MapGeometry(
                viewport,
                left,
                TOP_MARGIN,
                pitch(width - left, viewport.grid().columns()),
                pitch(height - 2 * TOP_MARGIN, viewport.grid().rows()));
    }

    private static double pitch(double space, int count) {
        double available = Math.clamp(space / count, 0.5, MAX_PITCH);
        // Whole pixels keep the gaps sharp, but would leave much of the space unused if the cells are tiny.
        return available >= MIN_PITCH_FOR_GAP ? Math.floor(available) : available;
    }

    double width() {
        return viewport.grid().columns() * pitchX;
    }

    double height() {
        return viewport.grid().rows() * pitchY;
    }

    boolean hasRowLabels() {
        return left > 0;
    }

    boolean fitsNumbers() {
        return cellWidth() >= MIN_NUMBERED_CELL_WIDTH && cellHeight() >= MIN_NUMBERED_CELL_HEIGHT;
    }

    double minPitch() {
        return Math.min(pitchX, pitchY);
    }

    double gap() {
        return minPitch() >= MIN_PITCH_FOR_WIDE_GAP ? 2 : minPitch() >= MIN_PITCH_FOR_GAP ? 1 : 0;
    }

    double cellWidth() {
        return pitchX - gap();
    }

    double cellHeight() {
        return pitchY - gap();
    }

    double x(int index) {
        return left + viewport.grid().column(index - viewport.first()) * pitchX;
    }

    double y(int index) {
        return top + viewport.grid().row(index - viewport.first()) * pitchY;
    }

    /** Returns the subnet cell at a position, or empty if the position is outside the grid. */
    OptionalInt cellAt(double x, double y) {
        OptionalInt inside = viewport.grid().cell(column(x), row(y));
        return inside.isPresent() ? OptionalInt.of(viewport.first() + inside.getAsInt()) : inside;
    }

    int nearestCell(double x, double y) {
        int column = Math.clamp(column(x), 0, viewport.grid().columns() - 1);
        int row = Math.clamp(row(y), 0, viewport.grid().rows() - 1);
        return viewport.first() + row * viewport.grid().columns() + column;
    }

    private int column(double x) {
        return (int) Math.floor((x - left) / pitchX);
    }

    private int row(double y) {
        return (int) Math.floor((y - top) / pitchY);
    }
}
