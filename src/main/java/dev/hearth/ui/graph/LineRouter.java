// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.graph.GraphLayout.Input;
import dev.hearth.ui.graph.GraphLayout.Line;
import dev.hearth.ui.graph.GraphLayout.LineKind;
import dev.hearth.ui.graph.LineRoute.Level;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the route of each line: straight if no box is in between, else along a free row of its target or source, else
 * through a corridor (the gap between two rows), which never contains boxes.
 */
final class LineRouter {
    /** The horizontal stretch that a line occupies at one height, from one gap between columns to another. */
    private record Segment(Level level, int firstChannel, int lastChannel, Line line) {
        boolean collidesWith(Segment other) {
            boolean mayShare = (line.from() == other.line.from() && line.kind() == other.line.kind())
                    || line.to() == other.line.to();
            return level.equals(other.level)
                    && firstChannel <= other.lastChannel
                    && other.firstChannel <= lastChannel
                    && !mayShare;
        }
    }

    private final Input input;
    private final GraphBoxGrid grid;
    private final List<Segment> segments = new ArrayList<>();

    private LineRouter(Input input, GraphBoxGrid grid) {
        this.input = input;
        this.grid = grid;
    }

    static List<LineRoute> route(Input input, GraphBoxGrid grid) {
        LineRouter router = new LineRouter(input, grid);
        LineRoute[] routes = new LineRoute[input.links().size()];
        for (boolean straight : new boolean[] {true, false}) {
            for (int i = 0; i < routes.length; i++) {
                Line line = input.links().get(i);
                if (router.isStraight(line) == straight) {
                    routes[i] = straight
                            ? router.routeStraight(line)
                            : router.leadsStraightDown(line)
                                    ? LineRoute.DOWN
                                    : router.lastChannel(line) < router.firstChannel(line)
                                            ? router.routeBackward(line)
                                            : router.routeWithBends(line);
                }
            }
        }
        return List.of(routes);
    }

    /**
     * Returns whether both boxes are in the same column. Such boxes are linked only sequentially, and then no box is
     * between them.
     */
    private boolean leadsStraightDown(Line line) {
        return grid.leadsStraightDown(line);
    }

    /** Routes a line from the end of one row of the graph to the start of its wrapped continuation. */
    private LineRoute routeBackward(Line line) {
        return new LineRoute(
                List.of(
                        port(line.from(), line),
                        corridor(line, lastChannel(line), firstChannel(line)),
                        port(line.to(), line)),
                List.of(firstChannel(line), lastChannel(line)));
    }

    private boolean isStraight(Line line) {
        return grid.row(line.from()) == grid.row(line.to())
                && firstChannel(line) <= lastChannel(line)
                && isRowFree(line, grid.row(line.to()));
    }

    private boolean isRowFree(Line line, int row) {
        return grid.isFree(row, firstChannel(line) + 1, lastChannel(line));
    }

    private LineRoute routeStraight(Line line) {
        Level level = port(line.from(), line);
        segments.add(new Segment(level, firstChannel(line), lastChannel(line), line));
        return new LineRoute(List.of(level), List.of());
    }

    private LineRoute routeWithBends(Line line) {
        Level source = port(line.from(), line);
        Level target = port(line.to(), line);
        if (firstChannel(line) == lastChannel(line)) {
            return new LineRoute(List.of(source, target), List.of(firstChannel(line)));
        }
        Segment alongTarget = new Segment(target, firstChannel(line), lastChannel(line), line);
        Segment alongSource = new Segment(source, firstChannel(line), lastChannel(line), line);
        boolean converges =
                input.links().stream().filter(other -> other.to() == line.to()).count() > 1
                        && input.links().stream()
                                        .filter(other -> other.from() == line.from())
                                        .count()
                                == 1;
        for (Segment segment : converges ? List.of(alongSource, alongTarget) : List.of(alongTarget, alongSource)) {
            if (isRowFree(line, segment.level().row()) && segments.stream().noneMatch(segment::collidesWith)) {
                segments.add(segment);
                return new LineRoute(
                        List.of(source, target),
                        List.of(segment.equals(alongTarget) ? firstChannel(line) : lastChannel(line)));
            }
        }
        return new LineRoute(
                List.of(source, corridor(line, firstChannel(line), lastChannel(line)), target),
                List.of(firstChannel(line), lastChannel(line)));
    }

    /** Returns the first free position for a line in the gap next to the target's row, on the side of the source. */
    private Level corridor(Line line, int left, int right) {
        int row = grid.row(line.to()) + (grid.row(line.from()) > grid.row(line.to()) ? 1 : 0);
        for (int track = 0; ; track++) {
            Level level = new Level(row, true, track);
            Segment segment = new Segment(level, left, right, line);
            if (segments.stream().noneMatch(segment::collidesWith)) {
                segments.add(segment);
                return level;
            }
        }
    }

    private Level port(int box, Line line) {
        return new Level(grid.row(box), false, line.kind() == LineKind.HARD ? 0 : 1);
    }

    private int firstChannel(Line line) {
        return grid.column(line.from());
    }

    private int lastChannel(Line line) {
        return grid.column(line.to()) - 1;
    }
}
