// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Prints a run for {@code --verbose}: one line per state change of a step, and one every ten seconds while it waits.
 */
final class RunPrinter implements Consumer<JournalEntry> {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final long SECONDS_BETWEEN_WAITS = 10;

    private final Terminal terminal;
    private final Texts texts;
    private final Map<String, Long> lastWaitIntervals = new TreeMap<>();
    private final StallTracker stalls = new StallTracker();
    private int changeCount;
    private boolean dryRun;

    RunPrinter(Terminal terminal) {
        this.terminal = terminal;
        this.texts = terminal.texts();
    }

    @Override
    public void accept(JournalEntry entry) {
        switch (entry.event()) {
            case RunEvent.StepSatisfied satisfied ->
                printStep(
                        entry,
                        satisfied,
                        texts.get("status.satisfied"),
                        texts.get(satisfied.evidence().message()));
            case RunEvent.StepWouldAct planned -> {
                changeCount += planned.changes().size();
                printStep(
                        entry,
                        planned,
                        texts.get(planned.drifted() ? "cli.drifted" : "status.needed"),
                        texts.get(planned.reason()));
                printChanges(planned.changes());
            }
            case RunEvent.StepUnknown unknown -> {
                changeCount += unknown.allChanges().size();
                printStep(entry, unknown, texts.get("cli.unknown"), unknown.after());
                printChanges(unknown.allChanges());
            }
            case RunEvent.StepActing acting -> {
                changeCount += acting.changes().size();
                printStep(
                        entry,
                        acting,
                        texts.get("status.acting"),
                        texts.get(acting.reason()) + formatChanges(acting.changes()));
            }
            case RunEvent.StepVerifying waiting -> printWaiting(entry, waiting);
            case RunEvent.StepDone done ->
                printStep(
                        entry,
                        done,
                        texts.get("status.done"),
                        texts.get(done.evidence().message()) + "  " + formatSeconds(done.duration()));
            case RunEvent.StepFailed failed -> {
                printStep(entry, failed, texts.get("status.failed"), "");
                terminal.printProblem(failed.problem());
            }
            case RunEvent.StepSkipped skipped ->
                printStep(
                        entry,
                        skipped,
                        texts.get("status.skipped"),
                        skipped.rootFailure().value());
            case RunEvent.StepCancelled cancelled -> printStep(entry, cancelled, texts.get("status.cancelled"), "");
            case RunEvent.RunProblem runProblem -> terminal.printProblem(runProblem.problem());
            case RunEvent.RunEnded ended -> printOutcome(terminal, ended, dryRun, changeCount);
            case RunEvent.RunStarted started -> dryRun = started.mode() == RunEvent.Mode.DRY_RUN;
            case RunEvent.StepProbing ignored -> {}
            case RunEvent.StepProgress progress -> stalls.onProgress(progress.step());
            case RunEvent.CancelRequested ignored -> {}
        }
    }

    /** Prints the last line of a run. A dry run has its own messages because it changes nothing. */
    static void printOutcome(Terminal terminal, RunEvent.RunEnded ended, boolean dryRun, int changes) {
        terminal.printMessage(
                "cli.outcome." + (dryRun ? "dry-run." : "") + EnumIds.of(ended.outcome()),
                Map.of("changes", changes, "seconds", formatSeconds(ended.duration())));
    }

    private void printWaiting(JournalEntry entry, RunEvent.StepVerifying waiting) {
        stalls.findNewCause(waiting).ifPresent(cause -> {
            printStep(entry, waiting, texts.get("status.stalled"), texts.get(waiting.status()));
            terminal.printStallCause(cause);
        });
        long interval = waiting.waited().toSeconds() / SECONDS_BETWEEN_WAITS;
        Long previous = lastWaitIntervals.put(waiting.step().value(), interval);
        if (interval > 0 && (previous == null || interval > previous)) {
            printStep(
                    entry,
                    waiting,
                    texts.get("status.verifying"),
                    texts.get(waiting.pollTarget()) + ": " + texts.get(waiting.status()) + "  "
                            + formatSeconds(waiting.waited()));
        }
    }

    /** Prints one line about a step. */
    void printStep(JournalEntry entry, RunEvent.StepEvent event, String state, String detail) {
        terminal.printLine("%s  %-26s %-17s %s"
                .formatted(TIME.format(entry.at()), event.step().value(), state, detail)
                .stripTrailing());
    }

    private void printChanges(List<PlannedChange> changes) {
        changes.forEach(change -> terminal.printLine("            " + formatChange(change, texts)));
    }

    private String formatChanges(List<PlannedChange> changes) {
        return changes.isEmpty()
                ? ""
                : ": "
                        + changes.stream()
                                .map(change -> formatChange(change, texts))
                                .collect(Collectors.joining("; "));
    }

    static String formatChange(PlannedChange change, Texts texts) {
        return texts.get("verb." + EnumIds.of(change.verb())) + " " + texts.get(change.subject()) + " ("
                + change.target() + ")";
    }

    static String formatSeconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
}
