// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.List;

/**
 * The path of a line in grid terms: along the first level, vertically in the first channel, along the next level, and
 * so on. Channel c is the gap after column c, and corridor k is the gap above row k.
 *
 * @param levels one more than there are channels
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
     * @param corridor whether it runs above the row instead of at the ports of the row's boxes
     * @param track in a corridor, the zero-based track counted upwards from the row; at the ports, the net
     */
    record Level(int row, boolean corridor, int track) {}
}
