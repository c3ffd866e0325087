// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.ui.Workbench.Level;
import dev.hearth.ui.Workbench.LogLine;
import java.util.ArrayList;
import java.util.List;

/** What one step said and did in one run; its row says when it began and the last that happened to it. */
final class LogAction {
    private final List<LogLine> lines = new ArrayList<>();
    private LogLine newest;
    private boolean open;
    /** How many of its lines are rows now. */
    private int shown;

    LogAction(LogLine first) {
        newest = first;
        add(first);
    }

    void add(LogLine line) {
        lines.add(line);
        if (line.level() != Level.OUTPUT || newest.level() == Level.OUTPUT) {
            newest = line;
        }
    }

    LogRow row() {
        return new LogRow(
                new LogLine(lines.getFirst().at(), newest.step(), newest.component(), newest.level(), newest.text()),
                this,
                lines.size());
    }

    boolean open() {
        return open;
    }

    /** @return how many rows were below it before */
    int turn() {
        open = !open;
        int before = shown;
        shown = 0;
        return before;
    }

    /** Rows for the lines that have none yet. */
    List<LogRow> fresh() {
        List<LogRow> rows = lines.subList(shown, lines.size()).stream()
                .map(line -> new LogRow(line, this, 0))
                .toList();
        shown = lines.size();
        return rows;
    }

    /** How many rows are below its own. */
    int shown() {
        return shown;
    }
}
