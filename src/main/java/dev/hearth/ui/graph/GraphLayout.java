// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.List;

/** Computes the position of each box and the path of each link. The result is deterministic. */
public interface GraphLayout {
    Result layOut(Input input);

    /**
     * The graph to lay out, with sizes in pixels.
     *
     * @param lanes the number of lanes, which are horizontal bands stacked from top to bottom
     * @param links links from lower to higher box indexes
     */
    record Input(int lanes, List<Box> boxes, List<Line> links) {
        public Input {
            boxes = List.copyOf(boxes);
            links = List.copyOf(links);
        }
    }

    /** A minimum size in pixels. */
    record Size(double width, double height) {}

    /**
     * A box to place.
     *
     * @param lane the zero-based lane index
     */
    record Box(int lane, Size size) {}

    /** The meaning of a line. */
    enum LineKind {
        HARD,
        RECOMMENDED,
        /**
         * A recommended order between a box and one in a lower lane. Boxes linked in this way may be stacked in one
         * column.
         */
        SEQUENTIAL
    }

    /** A link between two boxes. Lines with the same source and kind may share a path. */
    record Line(int from, int to, LineKind kind) {}

    /**
     * The computed layout.
     *
     * @param boxes the box areas, in input order
     * @param lanes full-width bands; one more than in the input if the first lane wraps below the others
     * @param paths the corners of each link, from the right side of one box to the left side of another, or from one
     *     box straight down to another
     */
    record Result(List<Area> boxes, List<Area> lanes, List<List<Point>> paths, double width, double height) {
        public Result {
            boxes = List.copyOf(boxes);
            lanes = List.copyOf(lanes);
            paths = paths.stream().map(List::copyOf).toList();
        }
    }

    /** A rectangle. */
    record Area(double x, double y, double width, double height) {
        double right() {
            return x + width;
        }

        double bottom() {
            return y + height;
        }
    }

    /** A corner of a path. */
    record Point(double x, double y) {}
}
