// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.graph.LineRoute.Level;
import dev.hearth.ui.graph.VerticalTrackAllocator.Net;
import java.util.ArrayList;
import java.util.List;

/**
 * Lays out boxes in columns by dependency depth and in lanes from top to bottom, with orthogonal lines in the gaps.
 * Where only the first lane has boxes left, that lane wraps below the others like a line of text.
 */
public final class LaneLayout implements GraphLayout {
    /** The distance from the top of a box at which lines attach. Boxes are at least twice as high. */
    static final double PORT_OFFSET = 18;

    private static final double MARGIN = 12;
    private static final double LABEL_HEIGHT = 12;
    private static final double ROW_GAP = 5;
    private static final double LANE_GAP = 4;
    private static final double TRACK_SPACING = 8;
    private static final double MIN_CHANNEL_WIDTH = 30;
    /** The space for an arrowhead between the last vertical line in a gap and the next box. */
    private static final double ARROW_SPACE = 14;

    @Override
    public Result layOut(Input input) {
        GraphBoxGrid grid = GraphBoxGrid.of(input);
        List<LineRoute> routes = LineRouter.route(input, grid);
        RowPositions positions = RowPositions.of(input, grid, routes);
        List<VerticalTrackAllocator> channels = channels(input, grid, routes, positions);
        double[] widths = new double[grid.columnCount()];
        for (int box = 0; box < grid.boxCount(); box++) {
            widths[grid.column(box)] = Math.max(
                    widths[grid.column(box)], input.boxes().get(box).size().width());
        }
        double[] lefts = new double[widths.length];
        double[] firstTracks = new double[widths.length];
        double x = MARGIN;
        for (int column = 0; column < widths.length; column++) {
            lefts[column] = x;
            int tracks = channels.get(column).assignTracks();
            double span = Math.max(0, tracks - 1) * TRACK_SPACING;
            double gap = Math.max(MIN_CHANNEL_WIDTH, ARROW_SPACE + span + ARROW_SPACE);
            firstTracks[column] = x + widths[column] + (gap - span) / 2;
            x += widths[column] + (column == widths.length - 1 && tracks == 0 ? MARGIN : gap);
        }
        List<Area> boxes = new ArrayList<>();
        for (int box = 0; box < grid.boxCount(); box++) {
            int column = grid.column(box);
            boxes.add(new Area(
                    lefts[column],
                    positions.rows[grid.row(box)],
                    widths[column],
                    input.boxes().get(box).size().height()));
        }
        List<List<Point>> paths = new ArrayList<>();
        for (int i = 0; i < routes.size(); i++) {
            paths.add(path(input.links().get(i), routes.get(i), boxes, positions, channels, firstTracks));
        }
        double width = x;
        List<Area> lanes = positions.bands.stream()
                .map(band -> new Area(0, band.y(), width, band.height()))
                .toList();
        return new Result(boxes, lanes, paths, width, lanes.getLast().bottom());
    }

    private static List<VerticalTrackAllocator> channels(
            Input input, GraphBoxGrid grid, List<LineRoute> routes, RowPositions positions) {
        List<VerticalTrackAllocator> channels = new ArrayList<>();
        for (int column = 0; column < grid.columnCount(); column++) {
            channels.add(new VerticalTrackAllocator());
        }
        for (int i = 0; i < routes.size(); i++) {
            LineRoute route = routes.get(i);
            for (int c = 0; c < route.channels().size(); c++) {
                boolean exitsLeft = route.goesBackward() && c == 0;
                boolean entersRight = route.goesBackward() && c == 1;
                channels.get(route.channels().get(c))
                        .add(
                                net(input.links().get(i)),
                                new VerticalTrackAllocator.End(
                                        !entersRight,
                                        positions.yOf(route.levels().get(c))),
                                new VerticalTrackAllocator.End(
                                        exitsLeft, positions.yOf(route.levels().get(c + 1))));
            }
        }
        return channels;
    }

    private static List<Point> path(
            Line line,
            LineRoute route,
            List<Area> boxes,
            RowPositions positions,
            List<VerticalTrackAllocator> channels,
            double[] firstTracks) {
        if (route.levels().isEmpty()) {
            Area from = boxes.get(line.from());
            double middle = from.x() + from.width() / 2;
            return List.of(
                    new Point(middle, from.bottom()),
                    new Point(middle, boxes.get(line.to()).y()));
        }
        List<Point> points = new ArrayList<>();
        double y = positions.yOf(route.levels().getFirst());
        points.add(new Point(boxes.get(line.from()).right(), y));
        for (int c = 0; c < route.channels().size(); c++) {
            int channel = route.channels().get(c);
            double x = firstTracks[channel] + channels.get(channel).track(net(line)) * TRACK_SPACING;
            points.add(new Point(x, y));
            y = positions.yOf(route.levels().get(c + 1));
            points.add(new Point(x, y));
        }
        points.add(new Point(boxes.get(line.to()).x(), y));
        return points;
    }

    private static Net net(Line line) {
        return new Net(line.from(), line.kind());
    }

    /** Converts rows to vertical pixel positions. */
    private static final class RowPositions {
        final double[] rows;
        final List<Area> bands = new ArrayList<>();

        private RowPositions(int rows) {
            this.rows = new double[rows + 1];
        }

        static RowPositions of(Input input, GraphBoxGrid grid, List<LineRoute> routes) {
            double[] rowHeights = new double[grid.rowCount()];
            for (int box = 0; box < grid.boxCount(); box++) {
                rowHeights[grid.row(box)] = Math.max(
                        rowHeights[grid.row(box)], input.boxes().get(box).size().height());
            }
            double[] corridors = new double[grid.rowCount() + 1];
            routes.stream()
                    .flatMap(route -> route.levels().stream())
                    .filter(Level::corridor)
                    .forEach(level -> corridors[level.row()] =
                            Math.max(corridors[level.row()], (level.track() + 1) * TRACK_SPACING));
            RowPositions positions = new RowPositions(grid.rowCount());
            double y = 0;
            for (int lane = 0; lane < grid.laneCount(); lane++) {
                double top = y;
                y += LABEL_HEIGHT;
                for (int row = grid.firstRow(lane); row < grid.firstRow(lane + 1); row++) {
                    y += ROW_GAP + corridors[row];
                    positions.rows[row] = y;
                    y += rowHeights[row];
                }
                y += ROW_GAP;
                if (lane == grid.laneCount() - 1) {
                    y += corridors[grid.rowCount()];
                    positions.rows[grid.rowCount()] = y;
                }
                positions.bands.add(new Area(0, top, 0, y - top));
                y += LANE_GAP;
            }
            return positions;
        }

        double yOf(Level level) {
            return level.corridor()
                    ? rows[level.row()] - ROW_GAP / 2 - level.track() * TRACK_SPACING
                    : rows[level.row()] + PORT_OFFSET + level.track() * TRACK_SPACING;
        }
    }
}
