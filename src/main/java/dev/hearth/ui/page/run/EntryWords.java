// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.text.ProblemText;
import dev.hearth.ui.Workbench.Level;
import dev.hearth.ui.Workbench.LogLine;
import dev.hearth.ui.graph.PlanWords;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One line of the log for each thing that happens; looks and progress make none. */
final class EntryWords {
    private final PlanWords words;

    EntryWords(PlanWords words) {
        this.words = words;
    }

    Optional<LogLine> line(Entry entry, Plan plan) {
        Level level = entry.event() instanceof Event.StepFailed || entry.event() instanceof Event.RunProblem
                ? Level.PROBLEM
                : Level.EVENT;
        return text(entry.event(), "", fact -> fact)
                .map(text -> entry.event() instanceof Event.OfStep of
                        ? LogLine.of(entry.at(), of.step(), level, text, plan)
                        : new LogLine(entry.at(), "", "", level, text))
                .map(line ->
                        line.as(text(entry.event(), line.step(), words::said).orElse("")));
    }

    /**
     * @param step named after how it stands, which is read also where there is little room; empty for none
     * @param language that facts are said in
     */
    private Optional<String> text(Event event, String step, UnaryOperator<String> language) {
        return switch (event) {
            case Event.StepActing e ->
                said(
                        step,
                        StepStatus.ACTING,
                        e.attempt() == 1 ? language.apply(e.why()) : language.apply(e.why()) + " #" + e.attempt());
            case Event.StepSatisfied e -> said(step, StepStatus.SATISFIED, language.apply(e.evidence()));
            case Event.StepDone e -> said(step, StepStatus.DONE, language.apply(e.evidence()));
            case Event.StepFailed e -> said(step, StepStatus.FAILED, failure(e));
            case Event.StepSkipped e -> said(step, StepStatus.SKIPPED, e.by().value());
            case Event.StepCancelled e -> said(step, StepStatus.CANCELLED, "");
            case Event.StepWouldAct e -> said(step, StepStatus.NEEDED, language.apply(e.why()));
            case Event.StepUnknown e -> said(step, StepStatus.NEEDED, e.after());
            case Event.StepProbing e -> Optional.empty();
            case Event.StepProgress e -> Optional.empty();
            case Event.StepVerifying e -> Optional.empty();
            case Event.RunStarted e ->
                Optional.of(words.texts()
                        .get(
                                "run.log.started",
                                Map.of("count", Integer.toString(e.steps().size()))));
            case Event.CancelRequested e ->
                Optional.of(
                        words.texts().get("run.phase." + (e.cancel() == Event.Cancel.NOW ? "stopping" : "finishing")));
            case Event.RunProblem e ->
                Optional.of(ProblemText.of(e.problem(), words.texts()).found());
            case Event.RunEnded e ->
                Optional.of(words.texts().get("run.phase." + e.outcome().name().toLowerCase(java.util.Locale.ROOT))
                        + " " + PlanWords.watch(e.took()));
        };
    }

    private String failure(Event.StepFailed failed) {
        String detail = failed.problem().detail();
        return ProblemText.of(failed.problem(), words.texts()).title() + (detail.isBlank() ? "" : ": " + detail);
    }

    private Optional<String> said(String step, StepStatus status, String fact) {
        String stands = (words.brief(status) + " " + step).strip();
        return Optional.of(
                fact.isBlank() ? stands : words.texts().get("run.log.step", Map.of("status", stands, "fact", fact)));
    }
}
