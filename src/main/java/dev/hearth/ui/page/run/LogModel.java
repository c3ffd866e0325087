// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.LogLine;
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

/** Holds the last 100,000 log lines, and rows for those that match the filter. Used only on the FX thread. */
final class LogModel {
    static final int CAPACITY = 100_000;
    /** Lines are evicted in batches of this size, because evicting one at a time would shift all others each time. */
    private static final int EVICTION_BATCH = CAPACITY / 10;

    private final List<LogLine> allLines = new ArrayList<>();
    private final ObservableList<LogRow> visible = FXCollections.observableArrayList();
    /** The groups of the current run, by step ID. */
    private final Map<String, StepLogGroup> groups = new HashMap<>();

    private Predicate<LogLine> filter = line -> true;
    private boolean grouping;

    /** Returns the visible rows. There are never more than the capacity plus a tenth. */
    ObservableList<LogRow> visible() {
        return visible;
    }

    List<LogLine> all() {
        return Collections.unmodifiableList(allLines);
    }

    void add(List<LogLine> lines) {
        allLines.addAll(lines);
        if (allLines.size() > CAPACITY + EVICTION_BATCH) {
            List<LogLine> old = allLines.subList(0, allLines.size() - CAPACITY);
            int evictedRows = (int) old.stream().filter(filter).count();
            old.clear();
            if (grouping) {
                regroup();
                return;
            }
            visible.addAll(lines.stream().filter(filter).map(LogRow::of).toList());
            visible.remove(0, evictedRows);
        } else {
            show(lines);
        }
    }

    /** Rebuilds the groups after an eviction. Expanded groups stay expanded. */
    private void regroup() {
        List<String> expandedSteps = groups.entrySet().stream()
                .filter(entry -> entry.getValue().isExpanded())
                .map(Map.Entry::getKey)
                .toList();
        visible.clear();
        groups.clear();
        show(allLines);
        expandedSteps.forEach(step ->
                Optional.ofNullable(groups.get(step)).map(StepLogGroup::row).ifPresent(this::toggle));
    }

    /** @param grouped whether to show one collapsible row per step instead of one row per line */
    void setFilter(LogFilter logFilter, boolean grouped) {
        filter = logFilter.predicate();
        grouping = grouped;
        visible.clear();
        groups.clear();
        show(allLines);
    }

    private void show(List<LogLine> lines) {
        List<LogLine> matching = lines.stream().filter(filter).toList();
        if (grouping) {
            addGrouped(matching);
        } else {
            visible.addAll(matching.stream().map(LogRow::of).toList());
        }
    }

    private void addGrouped(List<LogLine> lines) {
        List<LogRow> rows = new ArrayList<>();
        Set<StepLogGroup> updated = new LinkedHashSet<>();
        Map<StepLogGroup, Integer> newGroups = new HashMap<>();
        for (LogLine line : lines) {
            StepLogGroup group = line.step().isEmpty() ? null : groups.get(line.step());
            if (line.step().isEmpty()) {
                // A run starts or ends, so a step's next line begins a new group.
                groups.clear();
                rows.add(LogRow.of(line));
            } else if (group == null) {
                StepLogGroup first = new StepLogGroup(line);
                groups.put(line.step(), first);
                newGroups.put(first, rows.size());
                rows.add(first.row());
            } else {
                group.add(line);
                updated.add(group);
            }
        }
        newGroups.forEach((group, index) -> rows.set(index, group.row()));
        updated.removeAll(newGroups.keySet());
        updated.forEach(this::refreshGroup);
        visible.addAll(rows);
    }

    /** Updates the group's row to its latest event, and appends its new lines if it is expanded. */
    private void refreshGroup(StepLogGroup group) {
        int index = indexOf(group);
        if (index >= 0) {
            visible.set(index, group.row());
            if (group.isExpanded()) {
                int below = index + 1 + group.visibleLineCount();
                visible.addAll(below, group.takeNewRows());
            }
        }
    }

    /** Searches from the end, where the running steps are. */
    private int indexOf(StepLogGroup group) {
        for (int index = visible.size() - 1; index >= 0; index--) {
            if (visible.get(index).group() == group && !visible.get(index).isNested()) {
                return index;
            }
        }
        return -1;
    }

    /**
     * Returns the index after the group's last row, or empty if it is not expanded. After regrouping, the new group of
     * the same step is used.
     */
    Optional<Integer> endIndex(StepLogGroup group) {
        StepLogGroup current = indexOf(group) < 0 ? groups.get(group.row().step()) : group;
        return Optional.ofNullable(current)
                .filter(StepLogGroup::isExpanded)
                .map(found -> indexOf(found) + 1 + found.visibleLineCount());
    }

    /** Expands or collapses a group. Does nothing for a plain line. */
    void toggle(LogRow row) {
        StepLogGroup group = row.group();
        int index = group == null ? -1 : indexOf(group);
        if (group != null && index >= 0 && visible.get(index).isCollapsible()) {
            int below = group.toggle();
            if (group.isExpanded()) {
                visible.addAll(index + 1, group.takeNewRows());
            } else {
                visible.remove(index + 1, index + 1 + below);
            }
            // Replace the row, so that its expansion icon is redrawn.
            visible.set(index, group.row());
        }
    }

    void clear() {
        allLines.clear();
        visible.clear();
        groups.clear();
    }
}
