// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.RunState;
import dev.hearth.ui.Workbench.LogLine;
import dev.hearth.ui.graph.PlanWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What all that was heard at once comes to.
 *
 * @param touched ordinals of the steps that it is about
 * @param lines for the log
 * @param ended whether the run ended; it may have begun with the same news
 */
record News(RunState after, Set<Integer> touched, List<LogLine> lines, boolean ended) {
    static News of(List<Heard> batch, RunState before, PlanWords words) {
        RunState after = before;
        Set<Integer> touched = new TreeSet<>();
        List<LogLine> lines = new ArrayList<>();
        EntryWords said = new EntryWords(words);
        for (Heard heard : batch) {
            switch (heard) {
                case Heard.Said line -> lines.add(line.line());
                case Heard.Happened happened -> {
                    after = after.on(happened.entry());
                    said.line(happened.entry(), after.plan()).ifPresent(lines::add);
                    touched.addAll(touched(happened.entry(), after.plan()));
                }
            }
        }
        return new News(
                after,
                touched,
                lines,
                batch.stream()
                        .anyMatch(heard -> heard instanceof Heard.Happened happened
                                && happened.entry().event() instanceof Event.RunEnded));
    }

    private static List<Integer> touched(Entry entry, Plan plan) {
        return switch (entry.event()) {
            case Event.OfStep of -> plan.ordinal(of.step()).stream().toList();
            case Event.RunStarted started ->
                IntStream.range(0, plan.size()).boxed().toList();
            default -> List.of();
        };
    }

    /** The steps that look different now. */
    List<Integer> changed(RunState before) {
        return touched.stream()
                .filter(step -> after.status(step) != before.status(step)
                        || !after.step(step)
                                .hindrance()
                                .equals(before.step(step).hindrance()))
                .toList();
    }
}
