// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.ui.Workbench.LogLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * The last 100,000 lines, and rows for those of them that the filter lets through. Used on the window's thread alone.
 */
final class LogModel {
    static final int CAPACITY = 100_000;
    /** So many are dropped at once, because dropping one by one would move all the others each time. */
    private static final int SLACK = CAPACITY / 10;

    private final List<LogLine> all = new ArrayList<>();
    private final ObservableList<LogRow> visible = FXCollections.observableArrayList();
    /** By step, those of the run that goes on. */
    private final Map<String, LogAction> actions = new HashMap<>();

    private Predicate<LogLine> filter = line -> true;
    private boolean gathers;

    /** Never more than the capacity and a tenth. */
    ObservableList<LogRow> visible() {
        return visible;
    }

    List<LogLine> all() {
        return Collections.unmodifiableList(all);
    }

    void add(List<LogLine> lines) {
        all.addAll(lines);
        if (all.size() > CAPACITY + SLACK) {
            List<LogLine> old = all.subList(0, all.size() - CAPACITY);
            int shown = (int) old.stream().filter(filter).count();
            old.clear();
            if (gathers) {
                regather();
                return;
            }
            visible.addAll(lines.stream().filter(filter).map(LogRow::of).toList());
            visible.remove(0, shown);
        } else {
            show(lines);
        }
    }

    /** Without the lines that were dropped; what was unfolded stays so. */
    private void regather() {
        List<String> open = actions.entrySet().stream()
                .filter(entry -> entry.getValue().open())
                .map(Map.Entry::getKey)
                .toList();
        visible.clear();
        actions.clear();
        show(all);
        open.forEach(step ->
                Optional.ofNullable(actions.get(step)).map(LogAction::row).ifPresent(this::turn));
    }

    /** @param gather whether there is a row for each action, which holds its lines; else one for each line */
    void filter(LogFilter wanted, boolean gather) {
        filter = wanted.predicate();
        gathers = gather;
        visible.clear();
        actions.clear();
        show(all);
    }

    private void show(List<LogLine> lines) {
        List<LogLine> wanted = lines.stream().filter(filter).toList();
        if (gathers) {
            gather(wanted);
        } else {
            visible.addAll(wanted.stream().map(LogRow::of).toList());
        }
    }

    private void gather(List<LogLine> lines) {
        List<LogRow> rows = new ArrayList<>();
        Set<LogAction> grown = new LinkedHashSet<>();
        Map<LogAction, Integer> fresh = new HashMap<>();
        for (LogLine line : lines) {
            LogAction action = line.step().isEmpty() ? null : actions.get(line.step());
            if (line.step().isEmpty()) {
                // A run begins or ends: what a step does next is another action.
                actions.clear();
                rows.add(LogRow.of(line));
            } else if (action == null) {
                LogAction first = new LogAction(line);
                actions.put(line.step(), first);
                fresh.put(first, rows.size());
                rows.add(first.row());
            } else {
                action.add(line);
                grown.add(action);
            }
        }
        fresh.forEach((action, at) -> rows.set(at, action.row()));
        grown.removeAll(fresh.keySet());
        grown.forEach(this::renew);
        visible.addAll(rows);
    }

    /** Its row says the newest, and the lines that came are below it where it is unfolded. */
    private void renew(LogAction action) {
        int at = find(action);
        if (at >= 0) {
            visible.set(at, action.row());
            if (action.open()) {
                int below = at + 1 + action.shown();
                visible.addAll(below, action.fresh());
            }
        }
    }

    /** From the end, where what is at work is. */
    private int find(LogAction action) {
        for (int at = visible.size() - 1; at >= 0; at--) {
            if (visible.get(at).action() == action && !visible.get(at).inner()) {
                return at;
            }
        }
        return -1;
    }

    /**
     * The row after its last; empty when it is not unfolded any more. Gathered anew, it is another one of the same
     * step.
     */
    Optional<Integer> end(LogAction action) {
        LogAction now = find(action) < 0 ? actions.get(action.row().step()) : action;
        return Optional.ofNullable(now).filter(LogAction::open).map(some -> find(some) + 1 + some.shown());
    }

    /** Unfolds an action, or folds it again; nothing happens to a mere line. */
    void turn(LogRow row) {
        LogAction action = row.action();
        int at = action == null ? -1 : find(action);
        if (action != null && at >= 0 && visible.get(at).folds()) {
            int below = action.turn();
            if (action.open()) {
                visible.addAll(at + 1, action.fresh());
            } else {
                visible.remove(at + 1, at + 1 + below);
            }
            // Drawn anew: it shows which way it is.
            visible.set(at, action.row());
        }
    }

    void clear() {
        all.clear();
        visible.clear();
        actions.clear();
    }
}
