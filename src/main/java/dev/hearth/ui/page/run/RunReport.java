// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.LogLine;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.HearthVersion;
import dev.hearth.port.Preflight;
import dev.hearth.port.SecretStore;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A text report of a run for troubleshooting: every step with its status and evidence, the problems and their likely
 * causes, and the end of the log. It uses IDs and values rather than translated text. Evidence and log lines are
 * already redacted, and {@link #masked} removes any known secret that was missed.
 *
 * @param name the suggested file name
 */
record RunReport(String name, String text) {
    private static final int MAX_LOG_LINES = 2_000;

    /** Looks up the likely causes of a failed step, most likely first. */
    @FunctionalInterface
    interface CauseLookup {
        List<Preflight.Finding> causesOf(int step);
    }

    static RunReport of(
            PreparedPlan prepared,
            RunState state,
            Set<String> accepted,
            CauseLookup causes,
            List<LogLine> log,
            Instant now) {
        Plan plan = state.plan();
        StringBuilder report = new StringBuilder();
        report.append("hearth run report\ncluster: ")
                .append(prepared.spec().name())
                .append("\nwritten: ")
                .append(now)
                .append("\nversion: ")
                .append(HearthVersion.current())
                .append("\nstarted: ")
                .append(state.startedAt().map(Instant::toString).orElse("-"))
                .append("\noutcome: ")
                .append(state.outcome().map(Enum::name).orElse("RUNNING"))
                .append("\nplan: ")
                .append(plan.fingerprint())
                .append(", ")
                .append(plan.size())
                .append(" steps\n");
        state.problem()
                .ifPresent(problem -> report.append("problem: ")
                        .append(problem.code().id())
                        .append(' ')
                        .append(problem.args())
                        .append('\n'));
        report.append("\nsteps\n");
        for (int i = 0; i < plan.size(); i++) {
            report.append(formatStep(
                    plan.info(i).id().value(),
                    state.step(i),
                    state.status(i) == StepStatus.FAILED ? causes.causesOf(i) : List.of()));
        }
        report.append("\naccepted findings\n");
        (accepted.isEmpty() ? List.of("-") : accepted)
                .forEach(finding -> report.append("  ").append(finding).append('\n'));
        report.append("\nlog\n");
        for (LogLine line : log.subList(Math.max(0, log.size() - MAX_LOG_LINES), log.size())) {
            report.append(line.at())
                    .append(' ')
                    .append(line.step())
                    .append(' ')
                    .append(line.original().english())
                    .append('\n');
        }
        return new RunReport("hearth-" + prepared.spec().name() + "-report.txt", report.toString());
    }

    RunReport masked(SecretStore secrets) {
        return new RunReport(name, secrets.mask(text));
    }

    private static String formatStep(String id, StepState state, List<Preflight.Finding> causes) {
        StringBuilder text = new StringBuilder("%-10s %s%n".formatted(state.status(), id));
        appendLine(text, "evidence", state.evidence().message().english());
        appendLine(text, "why", state.work().reason().english());
        appendLine(
                text,
                "polled",
                state.poll().probeCount() == 0
                        ? ""
                        : state.poll().pollTarget().english() + " -> "
                                + state.poll().status().english());
        state.problem().ifPresent(problem -> appendProblem(text, "problem", problem));
        causes.stream()
                .map(Preflight.Finding::problem)
                .filter(Objects::nonNull)
                .forEach(cause -> appendProblem(text, "likely cause", cause));
        state.skippedBy().ifPresent(by -> appendLine(text, "blocked by", by.value()));
        return text.toString();
    }

    private static void appendProblem(StringBuilder text, String name, Problem problem) {
        appendLine(text, name, problem.code().id() + " " + problem.args());
        appendLine(text, "detail", problem.detail().lines().collect(Collectors.joining("\n             ")));
    }

    private static void appendLine(StringBuilder text, String name, String value) {
        if (!value.isBlank()) {
            text.append("           ").append(name).append(": ").append(value).append('\n');
        }
    }
}
