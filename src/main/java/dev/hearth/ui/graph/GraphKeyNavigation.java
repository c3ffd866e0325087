// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.graph.GraphLayout.Area;
import dev.hearth.ui.graph.GraphLayout.Result;
import java.util.Comparator;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds the box that an arrow key leads to, which is the nearest one in that direction. Distance at right angles to the
 * direction counts six times as much, so that navigation stays in a lane.
 */
final class GraphKeyNavigation {
    /** The direction of an arrow key. */
    enum Direction {
        LEFT,
        RIGHT,
        UP,
        DOWN
    }

    private GraphKeyNavigation() {}

    static OptionalInt neighbour(Result layout, int box, Direction direction) {
        Area origin = layout.boxes().get(box);
        return IntStream.range(0, layout.boxes().size())
                .filter(other ->
                        other != box && distanceAhead(origin, layout.boxes().get(other), direction) > 0)
                .boxed()
                .min(Comparator.comparingDouble((Integer other) ->
                                distance(origin, layout.boxes().get(other), direction))
                        .thenComparingInt(other -> other))
                .map(OptionalInt::of)
                .orElseGet(OptionalInt::empty);
    }

    private static double distanceAhead(Area origin, Area other, Direction direction) {
        return switch (direction) {
            case LEFT -> origin.x() - other.x();
            case RIGHT -> other.x() - origin.x();
            case UP -> origin.y() - other.y();
            case DOWN -> other.y() - origin.y();
        };
    }

    private static double distance(Area origin, Area other, Direction direction) {
        boolean horizontal = direction == Direction.LEFT || direction == Direction.RIGHT;
        double lateral = horizontal ? Math.abs(origin.y() - other.y()) : Math.abs(origin.x() - other.x());
        return distanceAhead(origin, other, direction) + 6 * lateral;
    }
}
