// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.application.run.LogLevel;
import dev.hearth.application.run.LogLine;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.ProblemText;
import java.util.Map;
import java.util.Optional;

/** Formats each run event as a log line. Probes, polls and progress updates produce none. */
public final class EventLogFormatter {
    private final PlanLabels labels;

    public EventLogFormatter(PlanLabels labels) {
        this.labels = labels;
    }

    public Optional<LogLine> format(JournalEntry entry, Plan plan) {
        if (entry.event() instanceof RunEvent.StepSkipped) {
            // One failure skips dozens of steps, whose lines would push it out of view.
            return Optional.empty();
        }
        LogLevel level = entry.event() instanceof RunEvent.StepFailed || entry.event() instanceof RunEvent.RunProblem
                ? LogLevel.PROBLEM
                : LogLevel.EVENT;
        return formatRecorded(entry.event())
                .map(text -> entry.event() instanceof RunEvent.StepEvent stepEvent
                        ? LogLine.of(entry.at(), stepEvent.step(), level, text, plan)
                        : new LogLine(entry.at(), "", "", level, text));
    }

    /** Formats an event without its plan, which an earlier run no longer has. */
    public Optional<String> formatRecorded(RunEvent event) {
        String step =
                event instanceof RunEvent.StepEvent stepEvent ? stepEvent.step().value() : "";
        return switch (event) {
            case RunEvent.StepActing e ->
                stepText(
                        step,
                        StepStatus.ACTING,
                        e.attempt() == 1
                                ? labels.texts().get(e.reason())
                                : labels.texts().get(e.reason()) + " #" + e.attempt());
            case RunEvent.StepSatisfied e ->
                stepText(
                        step,
                        StepStatus.SATISFIED,
                        labels.texts().get(e.evidence().message()));
            case RunEvent.StepDone e ->
                stepText(step, StepStatus.DONE, labels.texts().get(e.evidence().message()));
            case RunEvent.StepFailed e -> stepText(step, StepStatus.FAILED, failureText(e));
            case RunEvent.StepSkipped e ->
                stepText(step, StepStatus.SKIPPED, labels.step(e.rootFailure().value()));
            case RunEvent.StepCancelled e -> stepText(step, StepStatus.CANCELLED, "");
            case RunEvent.StepWouldAct e ->
                stepText(step, StepStatus.NEEDED, labels.texts().get(e.reason()));
            case RunEvent.StepUnknown e -> stepText(step, StepStatus.NEEDED, "");
            case RunEvent.StepProbing e -> Optional.empty();
            case RunEvent.StepProgress e -> Optional.empty();
            case RunEvent.StepVerifying e -> Optional.empty();
            case RunEvent.RunStarted e ->
                Optional.of(labels.texts()
                        .get("run.log.started", Map.of("count", e.steps().size())));
            case RunEvent.CancelRequested e ->
                Optional.of(labels.texts()
                        .get("run.phase." + (e.cancel() == RunEvent.CancelMode.NOW ? "stopping" : "finishing")));
            case RunEvent.RunProblem e ->
                Optional.of(ProblemText.of(e.problem(), labels.texts()).found());
            case RunEvent.RunEnded e ->
                Optional.of(labels.texts()
                        .get(
                                "run.log.ended." + EnumIds.of(e.outcome()),
                                Map.of("duration", PlanLabels.formatDuration(e.duration()))));
        };
    }

    private String failureText(RunEvent.StepFailed failed) {
        String detail = failed.problem().detail();
        return ProblemText.of(failed.problem(), labels.texts()).title() + (detail.isBlank() ? "" : ": " + detail);
    }

    private Optional<String> stepText(String step, StepStatus status, String fact) {
        String prefix = labels.status(status) + " · " + labels.step(step);
        return Optional.of(
                fact.isBlank() ? prefix : labels.texts().get("run.log.step", Map.of("status", prefix, "fact", fact)));
    }
}
