// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.CausesJson;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Diagnosis;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.text.ProblemText;
import dev.hearth.ui.Workbench;
import java.time.Duration;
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
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Hears which steps of a run fail, and says after its end what is most likely behind them, as the window's card of a
 * failure does.
 */
final class LikelyCauses implements Consumer<Entry> {
    /** A whole look at five nodes takes up to 15 s; a command should not end much later than its run. */
    private static final Duration MOST = Duration.ofSeconds(30);
    /** What takes longer is announced: a terminal that stands still looks broken. */
    private static final Duration SILENT = Duration.ofMillis(500);

    private final Workbench bench;
    private final Workbench.Prepared prepared;
    private final Terminal terminal;
    private final Map<StepId, Problem> failed = new LinkedHashMap<>();

    LikelyCauses(Workbench bench, Workbench.Prepared prepared, Terminal terminal) {
        this.bench = bench;
        this.prepared = prepared;
        this.terminal = terminal;
    }

    @Override
    public void accept(Entry entry) {
        if (entry.event() instanceof Event.StepFailed failure) {
            failed.put(failure.step(), failure.problem());
        }
    }

    /**
     * Waits for the machines' answers, though not for long; says nothing of failures that name their cause themselves.
     */
    void tell(boolean json) throws InterruptedException {
        Map<StepId, Diagnosis.Failure> failures = new LinkedHashMap<>();
        failed.forEach((step, problem) ->
                prepared.plan().ordinal(step).ifPresent(at -> failures.put(step, prepared.failure(at, problem))));
        if (failures.isEmpty()) {
            return;
        }
        FutureTask<Diagnosis.Sight> look =
                new FutureTask<>(() -> bench.diagnosis().look(prepared.spec(), List.copyOf(failures.values())));
        Thread.ofVirtual().name("diagnosis").start(look);
        Optional<Diagnosis.Sight> seen = seen(look, json);
        Map<List<Finding>, List<StepId>> causes = new LinkedHashMap<>();
        seen.ifPresent(sight -> failures.forEach(
                (step, failure) -> causes.computeIfAbsent(sight.causes(failure), none -> new ArrayList<>())
                        .add(step)));
        causes.remove(List.<Finding>of());
        causes.forEach((found, steps) -> {
            if (json) {
                terminal.line(new CausesJson().line(bench.clock().instant(), steps, found));
            } else {
                tell(steps, found);
            }
        });
    }

    private Optional<Diagnosis.Sight> seen(FutureTask<Diagnosis.Sight> look, boolean json) throws InterruptedException {
        try {
            try {
                return Optional.of(look.get(SILENT.toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                say(json, "cli.cause.looking");
                return Optional.of(look.get(MOST.toMillis(), TimeUnit.MILLISECONDS));
            }
        } catch (TimeoutException e) {
            look.cancel(true);
            say(json, "cli.cause.late");
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private void say(boolean json, String key) {
        if (!json) {
            terminal.say(key, Map.of("seconds", Long.toString(MOST.toSeconds())));
        }
    }

    private void tell(List<StepId> steps, List<Finding> causes) {
        Finding first = causes.getFirst();
        Problem problem = Objects.requireNonNull(first.problem());
        terminal.say(
                "cli.cause.first",
                Map.of(
                        "steps",
                        steps.stream().map(StepId::value).collect(Collectors.joining(", ")),
                        "cause",
                        ProblemText.of(problem, terminal.texts()).title()));
        terminal.problem(problem);
        if (prepared.builds() && !first.mended(prepared.spec().decisions())) {
            terminal.offers(first.offers());
        }
        causes.stream()
                .skip(1)
                .map(Finding::problem)
                .filter(Objects::nonNull)
                .map(some -> ProblemText.of(some, terminal.texts()))
                .forEach(other ->
                        terminal.say("cli.cause.other", Map.of("cause", other.title(), "found", other.found())));
    }
}
