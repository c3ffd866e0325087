// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.graph.GraphLayout.Box;
import dev.hearth.ui.graph.GraphLayout.Input;
import dev.hearth.ui.graph.GraphLayout.Line;
import dev.hearth.ui.graph.GraphLayout.LineKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Assigns each box of the plan graph a column and a row. The column is the box's rank: the length of the longest path
 * from a box without dependencies. Rows belong to lanes (one horizontal band for the cluster and one per node). A box
 * takes the row of its dependency in the same lane if that row is free.
 */
final class GraphBoxGrid {
    /** The first lane wraps only if that saves at least this many columns. */
    private static final int MIN_WRAPPED_COLUMNS = 3;

    private record Cell(int column, int row) {}

    private final int[] columns;
    private final int[] rows;
    /** The first row of each lane, followed by the total number of rows. */
    private final int[] firstRows;

    private GraphBoxGrid(int[] columns, int[] rows, int[] firstRows) {
        this.columns = columns;
        this.rows = rows;
        this.firstRows = firstRows;
    }

    static GraphBoxGrid of(Input input) {
        GraphBoxGrid grid = of(input, true);
        return input.links().stream()
                        .allMatch(line -> line.kind() != LineKind.SEQUENTIAL
                                || grid.columns[line.from()] != grid.columns[line.to()]
                                || grid.leadsStraightDown(line))
                ? grid
                : of(input, false);
    }

    /**
     * Builds the grid.
     *
     * @param stackSequential whether sequentially linked boxes may share a column
     */
    private static GraphBoxGrid of(Input input, boolean stackSequential) {
        int[] columns = ranks(input, stackSequential);
        int[] lanes = input.boxes().stream().mapToInt(Box::lane).toArray();
        int count = input.lanes() + (wrapFirstLane(columns, lanes, input.lanes()) ? 1 : 0);
        int[] rowInLane = new int[columns.length];
        int[] firstRows = new int[count + 1];
        for (int lane = 0; lane < count; lane++) {
            firstRows[lane + 1] = firstRows[lane] + assignRows(input, lane, lanes, columns, rowInLane);
        }
        int[] rows = new int[columns.length];
        for (int box = 0; box < rows.length; box++) {
            rows[box] = firstRows[lanes[box]] + rowInLane[box];
        }
        return new GraphBoxGrid(columns, rows, firstRows);
    }

    private static int[] ranks(Input input, boolean stackSequential) {
        int[] ranks = new int[input.boxes().size()];
        List<Line> bySource = input.links().stream()
                .sorted(Comparator.comparingInt(Line::from))
                .toList();
        for (Line line : bySource) {
            ranks[line.to()] = Math.max(
                    ranks[line.to()],
                    ranks[line.from()] + (stackSequential && line.kind() == LineKind.SEQUENTIAL ? 0 : 1));
        }
        return ranks;
    }

    /**
     * Wraps the first lane like a line of text. The trailing columns in which only the first lane has boxes move to an
     * extra lane below the others, indented by one column, so that both pieces are about equally long. Does nothing if
     * that would save few columns.
     */
    private static boolean wrapFirstLane(int[] columns, int[] lanes, int extraLane) {
        int end = Arrays.stream(columns).max().orElse(-1) + 1;
        int otherLanesEnd = IntStream.range(0, columns.length)
                .filter(box -> lanes[box] > 0)
                .map(box -> columns[box] + 1)
                .max()
                .orElse(end);
        int cut = Math.max(otherLanesEnd, (end + 2) / 2);
        if (end - cut < MIN_WRAPPED_COLUMNS) {
            return false;
        }
        for (int box = 0; box < columns.length; box++) {
            if (columns[box] >= cut) {
                columns[box] += 1 - cut;
                lanes[box] = extraLane;
            }
        }
        return true;
    }

    /** Assigns rows to the boxes of a lane, column by column. Returns the number of rows used, at least one. */
    private static int assignRows(Input input, int lane, int[] lanes, int[] columns, int[] rowInLane) {
        List<Integer> boxes = new ArrayList<>();
        for (int box = 0; box < columns.length; box++) {
            if (lanes[box] == lane) {
                boxes.add(box);
            }
        }
        boxes.sort(Comparator.comparingInt((Integer box) -> columns[box]));
        Set<Cell> taken = new HashSet<>();
        int height = 1;
        for (int box : boxes) {
            int row = input.links().stream()
                    .filter(line -> line.to() == box && lanes[line.from()] == lane)
                    .mapToInt(line -> rowInLane[line.from()])
                    .min()
                    .orElse(0);
            while (!taken.add(new Cell(columns[box], row))) {
                row = taken.contains(new Cell(columns[box], 0)) ? row + 1 : 0;
            }
            rowInLane[box] = row;
            height = Math.max(height, row + 1);
        }
        return height;
    }

    int boxCount() {
        return rows.length;
    }

    /** Returns the zero-based column of a box. */
    int column(int box) {
        return columns[box];
    }

    /** Returns the zero-based row of a box, counted across all lanes. */
    int row(int box) {
        return rows[box];
    }

    /** Returns the first row of a lane, or the total number of rows if the argument is the number of lanes. */
    int firstRow(int lane) {
        return firstRows[lane];
    }

    /** Returns whether the line leads straight down to the next box in its column. */
    boolean leadsStraightDown(Line line) {
        return columns[line.from()] == columns[line.to()]
                && line.kind() == LineKind.SEQUENTIAL
                && rows[line.from()] < rows[line.to()]
                && IntStream.range(0, rows.length)
                        .noneMatch(box -> columns[box] == columns[line.from()]
                                && rows[box] > rows[line.from()]
                                && rows[box] < rows[line.to()]);
    }

    int columnCount() {
        return Arrays.stream(columns).max().orElse(-1) + 1;
    }

    int rowCount() {
        return firstRows[firstRows.length - 1];
    }

    int laneCount() {
        return firstRows.length - 1;
    }

    /** Returns whether the row has no box in the columns from {@code first} to {@code last}. */
    boolean isFree(int row, int first, int last) {
        for (int box = 0; box < rows.length; box++) {
            if (rows[box] == row && columns[box] >= first && columns[box] <= last) {
                return false;
            }
        }
        return true;
    }
}
