// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.LogLine;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.steps.EventLogFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The combined effect of a batch of run updates.
 *
 * @param affectedSteps the ordinals of the affected steps
 * @param lines the lines for the log
 * @param ended whether the run ended; it may have started in the same batch
 */
record RunUpdateBatch(RunState after, Set<Integer> affectedSteps, List<LogLine> lines, boolean ended) {
    static RunUpdateBatch of(List<RunUpdate> batch, RunState before, PlanLabels labels) {
        RunState after = before;
        Set<Integer> affectedSteps = new TreeSet<>();
        List<LogLine> lines = new ArrayList<>();
        EventLogFormatter formatter = new EventLogFormatter(labels);
        for (RunUpdate update : batch) {
            switch (update) {
                case RunUpdate.OutputLine line -> lines.add(line.line());
                case RunUpdate.Happened event -> {
                    after = after.apply(event.entry());
                    formatter.format(event.entry(), after.plan()).ifPresent(lines::add);
                    affectedSteps.addAll(stepsAffectedBy(event.entry(), after.plan()));
                }
            }
        }
        return new RunUpdateBatch(
                after,
                affectedSteps,
                lines,
                batch.stream()
                        .anyMatch(update -> update instanceof RunUpdate.Happened event
                                && event.entry().event() instanceof RunEvent.RunEnded));
    }

    private static List<Integer> stepsAffectedBy(JournalEntry entry, Plan plan) {
        return switch (entry.event()) {
            case RunEvent.StepEvent of -> plan.ordinal(of.step()).stream().toList();
            case RunEvent.RunStarted started ->
                IntStream.range(0, plan.size()).boxed().toList();
            default -> List.of();
        };
    }

    /** Returns the steps whose displayed state has changed. */
    List<Integer> changedSteps(RunState before) {
        return affectedSteps.stream()
                .filter(step -> after.status(step) != before.status(step)
                        || !after.step(step)
                                .currentSuspectedCause()
                                .equals(before.step(step).currentSuspectedCause()))
                .toList();
    }
}
