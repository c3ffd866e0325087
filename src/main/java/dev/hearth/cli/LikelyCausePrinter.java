// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.i18n.ProblemText;
import dev.hearth.port.FailureDiagnostics;
import dev.hearth.port.Preflight.Finding;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Prints the most likely causes of the failed steps of a run, like the failure card in the window. */
record LikelyCausePrinter(
        FailureDiagnostics diagnostics, InstantSource clock, PreparedPlan prepared, Terminal terminal) {
    /** Diagnosing five nodes takes up to 15 s, and a command should not end much later than its run. */
    private static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(30);
    /** A diagnosis that takes longer is announced, because a silent terminal appears to hang. */
    private static final Duration PROGRESS_MESSAGE_DELAY = Duration.ofMillis(500);

    /**
     * Diagnoses the nodes, with a timeout, and prints the causes. Prints nothing for failures that already state their
     * cause.
     */
    void diagnoseAndPrint(Map<StepId, Problem> failed) throws InterruptedException {
        boolean json = terminal.isJson();
        Map<StepId, FailureDiagnostics.Failure> failures = new LinkedHashMap<>();
        failed.forEach((step, problem) -> prepared.plan()
                .ordinal(step)
                .ifPresent(ordinal -> failures.put(step, prepared.failure(ordinal, problem))));
        if (failures.isEmpty()) {
            return;
        }
        FutureTask<FailureDiagnostics.Observations> diagnosis =
                new FutureTask<>(() -> diagnostics.inspect(prepared.spec(), List.copyOf(failures.values())));
        Thread.ofVirtual().name("diagnosis").start(diagnosis);
        Optional<FailureDiagnostics.Observations> result = awaitDiagnosis(diagnosis, json);
        Map<List<Finding>, List<StepId>> causes = new LinkedHashMap<>();
        result.ifPresent(report -> failures.forEach(
                (step, failure) -> causes.computeIfAbsent(report.findCauses(failure), key -> new ArrayList<>())
                        .add(step)));
        causes.remove(List.<Finding>of());
        causes.forEach((findings, steps) -> {
            if (json) {
                terminal.printLine(terminal.json().likelyCauses(clock.instant(), steps, findings));
            } else {
                printCauses(steps, findings);
            }
        });
    }

    private Optional<FailureDiagnostics.Observations> awaitDiagnosis(
            FutureTask<FailureDiagnostics.Observations> diagnosis, boolean json) throws InterruptedException {
        try {
            try {
                return Optional.of(diagnosis.get(PROGRESS_MESSAGE_DELAY.toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                printUnlessJson(json, "cli.cause.diagnosing");
                return Optional.of(diagnosis.get(DIAGNOSIS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
            }
        } catch (TimeoutException e) {
            diagnosis.cancel(true);
            printUnlessJson(json, "cli.cause.timed-out");
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private void printUnlessJson(boolean json, String key) {
        if (!json) {
            terminal.printMessage(key, Map.of("seconds", DIAGNOSIS_TIMEOUT.toSeconds()));
        }
    }

    private void printCauses(List<StepId> steps, List<Finding> causes) {
        Finding first = causes.getFirst();
        Problem problem = Objects.requireNonNull(first.problem());
        terminal.printMessage(
                "cli.cause.first",
                Map.of(
                        "steps", steps.stream().map(StepId::value).collect(Collectors.joining(", ")),
                        "cause", ProblemText.of(problem, terminal.texts()).title()));
        terminal.printProblem(problem);
        if (prepared.appliesClusterPlan()
                && !first.isRemediationSelected(prepared.spec().decisions())) {
            terminal.printRemediations(first.offers());
        }
        causes.stream()
                .skip(1)
                .map(Finding::problem)
                .filter(Objects::nonNull)
                .map(cause -> ProblemText.of(cause, terminal.texts()))
                .forEach(other -> terminal.printMessage(
                        "cli.cause.other", Map.of("cause", other.title(), "found", other.found())));
    }
}
