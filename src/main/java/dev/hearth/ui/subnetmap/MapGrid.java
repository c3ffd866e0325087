// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import java.util.OptionalInt;

/**
 * Arranges addresses in a grid that is as square as powers of two allow, so that a /24 has rows of 16.
 *
 * @param cells a power of two from 1 to 65,536
 * @param columns a power of two
 */
record MapGrid(int cells, int columns) {
    private static final int MAX_NUMBERED_COLUMNS = 16;

    static MapGrid of(int cells) {
        return new MapGrid(cells, 1 << ((Integer.numberOfTrailingZeros(cells) + 1) / 2));
    }

    int rows() {
        return (cells + columns - 1) / columns;
    }

    /** Returns whether the cells are large enough to show a number. */
    boolean isNumbered() {
        return columns <= MAX_NUMBERED_COLUMNS;
    }

    int column(int cell) {
        return cell % columns;
    }

    int row(int cell) {
        return cell / columns;
    }

    OptionalInt cell(int column, int row) {
        int cell = row * columns + column;
        return column < 0 || column >= columns || row < 0 || cell >= cells ? OptionalInt.empty() : OptionalInt.of(cell);
    }
}
