// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.List;

/**
 * The path of a line in grid terms. The line runs horizontally along the first level, vertically in the first channel,
 * horizontally along the next level, and so on. Channel c is the gap after column c, and corridor k is the gap above
 * row k.
 *
 * @param levels the horizontal segments; there is one more level than there are channels
 */
record LineRoute(List<Level> levels, List<Integer> channels) {
    /** The route from a box to the one directly below it. */
    static final LineRoute DOWN = new LineRoute(List.of(), List.of());

    /** Returns whether the route ends to the left of its start. */
    boolean goesBackward() {
        return channels.size() == 2 && channels.getFirst() > channels.getLast();
    }

    /**
     * A height at which a line runs horizontally.
     *
     * @param corridor whether the line runs in the gap above the row, instead of at the height where lines attach to
     *     the row's boxes
     * @param track in a corridor, the zero-based position among parallel lines, counted upwards from the row; otherwise
     *     0 for a hard dependency and 1 for any other kind of line
     */
    record Level(int row, boolean corridor, int track) {}
}
