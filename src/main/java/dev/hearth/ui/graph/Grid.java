// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.graph.GraphLayout.Box;
import dev.hearth.ui.graph.GraphLayout.Kind;
import dev.hearth.ui.graph.GraphLayout.Line;
import dev.hearth.ui.graph.GraphLayout.Sketch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which column and row each box is in. Columns are ranks: the longest way from a box that waits for nothing. Rows
 * belong to lanes; a box takes the row of what it waits for in its lane when that is free.
 */
final class Grid {
    /** So many columns have to be saved. */
    private static final int LEAST = 3;

    private record Cell(int column, int row) {}

    private final int[] columns;
    private final int[] rows;
    /** For each lane its first row, then the number of rows. */
    private final int[] firstRows;

    private Grid(int[] columns, int[] rows, int[] firstRows) {
        this.columns = columns;
        this.rows = rows;
        this.firstRows = firstRows;
    }

    static Grid of(Sketch sketch) {
        Grid grid = of(sketch, true);
        return sketch.links().stream()
                        .allMatch(line -> line.kind() != Kind.TURN
                                || grid.columns[line.from()] != grid.columns[line.to()]
                                || grid.below(line))
                ? grid
                : of(sketch, false);
    }

    /** @param turns whether boxes that take turns may stand in one column */
    private static Grid of(Sketch sketch, boolean turns) {
        int[] columns = ranks(sketch, turns);
        int[] lanes = sketch.boxes().stream().mapToInt(Box::lane).toArray();
        int count = sketch.lanes() + (wrap(columns, lanes, sketch.lanes()) ? 1 : 0);
        int[] rowInLane = new int[columns.length];
        int[] firstRows = new int[count + 1];
        for (int lane = 0; lane < count; lane++) {
            firstRows[lane + 1] = firstRows[lane] + stack(sketch, lane, lanes, columns, rowInLane);
        }
        int[] rows = new int[columns.length];
        for (int box = 0; box < rows.length; box++) {
            rows[box] = firstRows[lanes[box]] + rowInLane[box];
        }
        return new Grid(columns, rows, firstRows);
    }

    private static int[] ranks(Sketch sketch, boolean turns) {
        int[] ranks = new int[sketch.boxes().size()];
        List<Line> bySource = sketch.links().stream()
                .sorted(Comparator.comparingInt(Line::from))
                .toList();
        for (Line line : bySource) {
            ranks[line.to()] =
                    Math.max(ranks[line.to()], ranks[line.from()] + (turns && line.kind() == Kind.TURN ? 0 : 1));
        }
        return ranks;
    }

    /**
     * Where only the first lane is left, it goes on in a lane of its own below the others, one column in from the edge;
     * the two parts are about as long. Nothing is moved when that would save next to nothing.
     */
    private static boolean wrap(int[] columns, int[] lanes, int below) {
        int end = Arrays.stream(columns).max().orElse(-1) + 1;
        int others = IntStream.range(0, columns.length)
                .filter(box -> lanes[box] > 0)
                .map(box -> columns[box] + 1)
                .max()
                .orElse(end);
        int cut = Math.max(others, (end + 2) / 2);
        if (end - cut < LEAST) {
            return false;
        }
        for (int box = 0; box < columns.length; box++) {
            if (columns[box] >= cut) {
                columns[box] += 1 - cut;
                lanes[box] = below;
            }
        }
        return true;
    }

    /** Gives rows to the boxes of a lane, column by column; returns how many rows it took, at least one. */
    private static int stack(Sketch sketch, int lane, int[] lanes, int[] columns, int[] rowInLane) {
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
            int wish = sketch.links().stream()
                    .filter(line -> line.to() == box && lanes[line.from()] == lane)
                    .mapToInt(line -> rowInLane[line.from()])
                    .min()
                    .orElse(0);
            while (!taken.add(new Cell(columns[box], wish))) {
                wish = taken.contains(new Cell(columns[box], 0)) ? wish + 1 : 0;
            }
            rowInLane[box] = wish;
            height = Math.max(height, wish + 1);
        }
        return height;
    }

    int boxes() {
        return rows.length;
    }

    /** From 0. */
    int column(int box) {
        return columns[box];
    }

    /** From 0, over all lanes. */
    int row(int box) {
        return rows[box];
    }

    /** Of that lane; for the number of lanes the number of rows. */
    int firstRow(int lane) {
        return firstRows[lane];
    }

    /** Whether it leads straight down to the next box of its column. */
    boolean below(Line line) {
        return columns[line.from()] == columns[line.to()]
                && line.kind() == Kind.TURN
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

    /** Whether no box stands in this row in the columns from {@code first} to {@code last}. */
    boolean free(int row, int first, int last) {
        for (int box = 0; box < rows.length; box++) {
            if (rows[box] == row && columns[box] >= first && columns[box] <= last) {
                return false;
            }
        }
        return true;
    }
}
