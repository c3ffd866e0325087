// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.cli.ComponentTable.Row;
import dev.hearth.cli.ComponentTable.State;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.StepText;
import dev.hearth.i18n.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints a run by component: progress while it runs, and a summary at the end. Stalls, and the failures of a real run,
 * are printed when they occur.
 */
final class ComponentPrinter implements Consumer<JournalEntry> {
    /** Plain output reports the running steps after this long without a line, so that it does not look hung. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private static final Duration PROGRESS_REDRAW_INTERVAL = Duration.ofMillis(100);

    /** Keeps the live region shorter than the terminal, because the cursor cannot return to rows that scrolled out. */
    private static final int MAX_ACTIVITY_LINES = 6;

    /** The group of the steps that connect to the nodes, whose results are not worth a line. */
    private static final String CONNECT_GROUP = "nodes";

    private static final Set<State> REPORTED_STATES =
            EnumSet.of(State.INSTALLING, State.UPDATING, State.INSTALLED, State.DONE);

    private final Plan plan;
    private final Terminal terminal;
    private final Texts texts;
    private final ComponentTable table;
    private final boolean precheck;
    private final StallTracker stalls = new StallTracker();
    private final Map<Row, State> reportedStates = new HashMap<>();
    private RunState run;
    private Instant lastOutput = Instant.EPOCH;

    private ComponentPrinter(PreparedPlan prepared, Terminal terminal, boolean precheck) {
        this.plan = prepared.plan();
        this.terminal = terminal;
        this.texts = terminal.texts();
        this.table = new ComponentTable(prepared, texts);
        this.precheck = precheck;
        this.run = RunState.of(plan);
    }

    static ComponentPrinter of(PreparedPlan prepared, Terminal terminal) {
        return new ComponentPrinter(prepared, terminal, false);
    }

    /** Returns a printer for the dry run before an apply, which prints a summary only if no run will follow. */
    static ComponentPrinter forPrecheck(PreparedPlan prepared, Terminal terminal) {
        return new ComponentPrinter(prepared, terminal, true);
    }

    @Override
    public void accept(JournalEntry entry) {
        run = run.apply(entry);
        switch (entry.event()) {
            case RunEvent.RunStarted ignored -> lastOutput = entry.at();
            case RunEvent.StepEvent event ->
                plan.ordinal(event.step()).ifPresent(step -> printStepEvent(entry.at(), event, step));
            case RunEvent.RunProblem problem -> terminal.printProblem(problem.problem());
            case RunEvent.CancelRequested ignored -> {}
            case RunEvent.RunEnded ended -> printSummary(ended);
        }
    }

    private void printStepEvent(Instant at, RunEvent.StepEvent event, int step) {
        Row row = table.rowOf(step);
        switch (event) {
            case RunEvent.StepVerifying poll ->
                stalls.findNewCause(poll).ifPresent(cause -> {
                    printLine(at, row, State.STALLED, withDetail(step, poll.status()));
                    terminal.printStallCause(cause);
                });
            case RunEvent.StepFailed failed
            when !isDryRun() -> {
                printLine(at, row, State.FAILED, title(step));
                terminal.printProblem(failed.problem());
            }
            case RunEvent.StepProgress progress -> stalls.onProgress(progress.step());
            case RunEvent.StepDone done -> printResult(at, step, done.evidence());
            case RunEvent.StepSatisfied satisfied -> printResult(at, step, satisfied.evidence());
            default -> {}
        }
        if (terminal.style() == OutputStyle.LIVE) {
            redraw(at, event);
        } else {
            printProgress(at, row);
        }
    }

    /** The results of a maintenance operation, such as a snapshot's name or a measured downtime, are its output. */
    private void printResult(Instant at, int step, StepObservation evidence) {
        if (!table.installsComponents() && !plan.info(step).component().equals(CONNECT_GROUP)) {
            printLine(at, table.rowOf(step), State.DONE, withDetail(step, evidence.message()));
        }
    }

    private void redraw(Instant at, RunEvent.StepEvent event) {
        if (event instanceof RunEvent.StepProgress
                && Duration.between(lastOutput, at).abs().compareTo(PROGRESS_REDRAW_INTERVAL) < 0) {
            return;
        }
        lastOutput = at;
        terminal.showLive(Stream.concat(
                        table.rows().stream().map(row -> table.line(row, run)),
                        activeSteps().limit(MAX_ACTIVITY_LINES).map(step -> "  " + progressBar(step) + activity(step)))
                .toList());
    }

    private String progressBar(int step) {
        return hasProgress(step) ? ComponentTable.bar(run.step(step).progress().fraction()) + " " : "";
    }

    private void printProgress(Instant at, Row row) {
        State state = table.state(row, run);
        if (table.installsComponents() && REPORTED_STATES.contains(state) && reportedStates.put(row, state) != state) {
            printLine(at, row, state, row.version());
        } else if (Duration.between(lastOutput, at).compareTo(MAX_SILENCE) >= 0) {
            activeSteps().limit(MAX_ACTIVITY_LINES).forEach(step -> {
                Row owner = table.rowOf(step);
                printLine(at, owner, table.state(owner, run), activity(step));
            });
        }
    }

    /** Returns the running steps, stalled ones first. Steps that are only making their first probe are left out. */
    private Stream<Integer> activeSteps() {
        return IntStream.of(run.running())
                .filter(step -> run.status(step) != StepStatus.PROBING
                        || run.step(step).poll().probeCount() > 0)
                .boxed()
                .sorted(Comparator.comparing(step ->
                        run.step(step.intValue()).currentSuspectedCause().isEmpty()));
    }

    private boolean hasProgress(int step) {
        return run.status(step) == StepStatus.ACTING
                && !run.step(step).progress().note().isEmpty();
    }

    private String activity(int step) {
        StepState state = run.step(step);
        return state.currentSuspectedCause()
                .map(cause -> title(step) + ": " + ProblemText.of(cause, texts).title())
                .orElseGet(() -> withDetail(
                        step,
                        state.status() == StepStatus.ACTING
                                ? state.progress().note()
                                : state.poll().status()));
    }

    private void printSummary(RunEvent.RunEnded ended) {
        terminal.showLive(List.of());
        if (precheck && ended.outcome() != RunEvent.Outcome.CANCELLED) {
            printFailures(false);
            if (run.count(StepStatus.SATISFIED) == plan.size()) {
                printTable();
            }
            return;
        }
        if (isDryRun()) {
            table.rows().forEach(this::printPendingWork);
        }
        terminal.printLine("");
        printTable();
        if (isDryRun()) {
            printFailures(true);
        }
        int changes = table.rows().stream()
                .mapToInt(row -> ComponentTable.changes(row, run).size())
                .sum();
        RunPrinter.printOutcome(terminal, ended, isDryRun(), changes);
    }

    private void printTable() {
        table.rows().forEach(row -> terminal.printLine(table.line(row, run)));
        terminal.printLine("");
    }

    /** Lists the row's changes. A step's reason is added for drift, and if no change explains the row's state. */
    private void printPendingWork(Row row) {
        boolean hasChanges = !ComponentTable.changes(row, run).isEmpty();
        List<String> lines = new ArrayList<>();
        for (int step : row.steps()) {
            StepState.Work work = run.step(step).work();
            if (work.drifted() || (!hasChanges && !work.reason().isEmpty())) {
                lines.add("  " + withDetail(step, work.reason())
                        + (work.drifted() ? " (" + texts.get("cli.drifted") + ")" : ""));
            }
            work.changes().forEach(change -> lines.add("    " + RunPrinter.formatChange(change, texts)));
        }
        if (!lines.isEmpty()) {
            terminal.printLine("");
            terminal.printLine((row.name() + " " + row.version()).strip());
            lines.forEach(terminal::printLine);
        }
    }

    /** Prints the failures of a dry run. Nodes that are unreachable for the same reason share one entry. */
    private void printFailures(boolean includeUnreachable) {
        Map<ProblemCode, Map<String, Problem>> unreachable = new LinkedHashMap<>();
        Set<Problem> others = new LinkedHashSet<>();
        for (int step = 0; step < plan.size(); step++) {
            String node = plan.info(step).node();
            run.step(step).problem().ifPresent(problem -> {
                if (node != null && HostKeyTrust.UNREACHABLE_CODES.contains(problem.code())) {
                    unreachable
                            .computeIfAbsent(problem.code(), code -> new LinkedHashMap<>())
                            .putIfAbsent(node, problem);
                } else {
                    others.add(problem);
                }
            });
        }
        for (Map<String, Problem> byNode : unreachable.values()) {
            byNode.values().forEach(others::remove);
            if (includeUnreachable) {
                terminal.printProblemHeading(texts.get(
                        "cli.run.unreachable",
                        Map.of("count", String.valueOf(byNode.size()), "nodes", String.join(", ", byNode.keySet()))));
                terminal.printProblem(byNode.values().iterator().next());
            }
        }
        others.forEach(terminal::printProblem);
    }

    private void printLine(Instant at, Row row, State state, String detail) {
        lastOutput = at;
        terminal.printLine(
                (RunPrinter.TIME.format(at) + "  " + table.nameAndState(row, state) + detail).stripTrailing());
    }

    private String withDetail(int step, LocalizableMessage detail) {
        return title(step) + (detail.isEmpty() ? "" : ": " + texts.get(detail));
    }

    private String title(int step) {
        StepInfo info = plan.info(step);
        return new StepText(texts).title(info.id().value()) + (info.node() == null ? "" : " (" + info.node() + ")");
    }

    private boolean isDryRun() {
        return run.mode() == RunEvent.Mode.DRY_RUN;
    }
}
