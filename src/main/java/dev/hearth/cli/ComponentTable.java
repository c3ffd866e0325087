// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.StepOwners;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Summarizes a run with one row per component, in the columns of {@code hearth status}. */
final class ComponentTable {
    private static final int BAR_WIDTH = 16;

    private final PreparedPlan prepared;
    private final Texts texts;
    private final List<Row> rows = new ArrayList<>();
    private final int nameWidth;
    private final int stateWidth;
    private final int versionWidth;

    /**
     * A component, or a group of steps in an operation that installs no components.
     *
     * @param version empty for such a group
     * @param steps the ordinals of its steps
     */
    record Row(String name, String version, List<Integer> steps) {}

    /** The state of a row. The window uses the same words. */
    enum State {
        WAITING,
        CHECKING,
        NOT_CHECKED,
        PLANNED,
        BLOCKED,
        UP_TO_DATE,
        INSTALLING,
        UPDATING,
        STALLED,
        INSTALLED,
        DONE,
        INCOMPLETE,
        FAILED
    }

    ComponentTable(PreparedPlan prepared, Texts texts) {
        this.prepared = prepared;
        this.texts = texts;
        if (installsComponents()) {
            List<ComponentId> owners = StepOwners.of(prepared);
            for (ComponentInfo component : prepared.components()) {
                addRow(
                        texts.get(component.id().nameKey()),
                        component.version(),
                        step -> owners.get(step).equals(component.id()));
            }
        } else {
            prepared.plan().steps().stream()
                    .map(step -> step.info().component())
                    .distinct()
                    .forEach(group -> addRow(
                            texts.has("component." + group) ? texts.get("component." + group) : group,
                            "",
                            step -> prepared.plan().info(step).component().equals(group)));
        }
        nameWidth = maxLength(rows.stream().map(Row::name));
        versionWidth = maxLength(rows.stream().map(Row::version));
        stateWidth = maxLength(Stream.of(State.values()).map(this::label));
    }

    private void addRow(String name, String version, Predicate<Integer> ownsStep) {
        List<Integer> steps = IntStream.range(0, prepared.plan().size())
                .boxed()
                .filter(ownsStep)
                .toList();
        if (!steps.isEmpty()) {
            rows.add(new Row(name, version, steps));
        }
    }

    /** Returns whether the rows are components. Otherwise the run is a maintenance operation. */
    boolean installsComponents() {
        return prepared.appliesClusterPlan() && !prepared.components().isEmpty();
    }

    List<Row> rows() {
        return List.copyOf(rows);
    }

    Row rowOf(int step) {
        return rows.stream()
                .filter(row -> row.steps().contains(step))
                .findFirst()
                .orElseThrow();
    }

    static Stream<StepState> stepStates(Row row, RunState run) {
        return row.steps().stream().map(step -> run.step(step.intValue()));
    }

    /** Returns the changes that the row's steps have announced. */
    static List<PlannedChange> changes(Row row, RunState run) {
        return stepStates(row, run)
                .flatMap(step -> step.work().changes().stream())
                .toList();
    }

    State state(Row row, RunState run) {
        List<StepState> steps = stepStates(row, run).toList();
        boolean applied = steps.stream().anyMatch(step -> step.work().attempt() > 0);
        boolean building = installsComponents() && prepared.operation() == OperationType.BUILD;
        if (steps.stream().anyMatch(step -> step.status() == StepStatus.FAILED)) {
            return run.mode() == RunEvent.Mode.DRY_RUN ? State.BLOCKED : State.FAILED;
        } else if (steps.stream().allMatch(step -> step.status().isReady())) {
            return !installsComponents()
                    ? State.DONE
                    : !applied ? State.UP_TO_DATE : building ? State.INSTALLED : State.DONE;
        } else if (steps.stream().anyMatch(step -> step.currentSuspectedCause().isPresent())) {
            return State.STALLED;
        } else if (steps.stream().anyMatch(ComponentTable::hasPendingWork)) {
            return State.PLANNED;
        } else if (run.outcome().isPresent()) {
            return applied ? State.INCOMPLETE : State.NOT_CHECKED;
        } else if (applied) {
            return building ? State.INSTALLING : State.UPDATING;
        }
        return steps.stream().anyMatch(step -> step.status().isRunning()) ? State.CHECKING : State.WAITING;
    }

    /** A step that a dry run could not probe has pending work only if it can name its changes. */
    private static boolean hasPendingWork(StepState step) {
        return step.status() == StepStatus.NEEDED
                && (step.work().knownAfter().isEmpty() || !step.work().changes().isEmpty());
    }

    /** Returns the row's name and a state, padded to their columns. */
    String nameAndState(Row row, State state) {
        return pad(row.name(), nameWidth) + pad(label(state), stateWidth);
    }

    /** Returns the row with its number of changes or, while it is in progress, with a progress bar. */
    String line(Row row, RunState run) {
        long finished =
                stepStates(row, run).filter(step -> step.status().isTerminal()).count();
        int changes = changes(row, run).size();
        State state = state(row, run);
        String figure;
        if (run.outcome().isEmpty() && finished < row.steps().size() && state != State.WAITING) {
            figure = bar((double) finished / row.steps().size()) + " "
                    + texts.get(
                            "cli.run.steps",
                            Map.of(
                                    "done",
                                    String.valueOf(finished),
                                    "count",
                                    String.valueOf(row.steps().size())));
        } else {
            figure = changes == 0 ? "" : texts.get("cli.run.changes", Map.of("count", String.valueOf(changes)));
        }
        return (nameAndState(row, state) + (versionWidth == 0 ? "" : pad(row.version(), versionWidth)) + figure)
                .stripTrailing();
    }

    /** Returns a bar in ASCII, which every console font and code page has. */
    static String bar(double fraction) {
        int filled = Math.clamp((long) (fraction * BAR_WIDTH), 0, BAR_WIDTH);
        return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "]";
    }

    private String label(State state) {
        return texts.get(state == State.DONE ? "status.done" : "components.state." + EnumIds.of(state));
    }

    private static int maxLength(Stream<String> cells) {
        return cells.mapToInt(String::length).max().orElse(0);
    }

    private static String pad(String cell, int width) {
        return cell + " ".repeat(width - cell.length() + 2);
    }
}
