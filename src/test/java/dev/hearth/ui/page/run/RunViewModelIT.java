// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.LogLevel;
import dev.hearth.application.run.LogLine;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Severity;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentPlans;
import dev.hearth.ui.steps.StepDetail;
import dev.hearth.ui.steps.StepDetail.Fact;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunViewModelIT {
    private final ScriptedRun scenario = new ScriptedRun(3);
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private RunViewModel model;

    /** Delivers each item immediately, in a batch of one. */
    private static final FxThreadBatchDispatcher DIRECT = new FxThreadBatchDispatcher() {
        @Override
        public <T> Consumer<T> connect(Consumer<List<T>> sink) {
            return item -> sink.accept(List.of(item));
        }
    };

    @BeforeEach
    void prepare() {
        model = new ViewModelFactory(scenario.adapters()).run(scenario.draft, texts, scenario::now, DIRECT);
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
    }

    @Test
    void startsPreparedPlanOnceOnEntry() {
        assertFalse(model.isRunning());
        model.onEnter();
        scenario.start();
        model.onEnter();
        assertEquals(List.of(RunEvent.Mode.APPLY), scenario.startedModes);
        assertTrue(model.isRunning());
        assertFalse(model.mayGoBack().getValue());
        scenario.end(RunEvent.Outcome.READY);
        model.onEnter();
        assertEquals(1, scenario.startedModes.size(), "returning from the summary page starts no run");
    }

    @Test
    void selectionFollowsRunningComponentUntilUserPicksOne() {
        PreparedPlan prepared = ComponentPlans.fullPlatform();
        scenario.draft.preparedProperty().set(Optional.of(prepared));
        model.onEnter();
        ObservableValue<ComponentId> selected = model.components().selectedIdProperty();
        scenario.emit(new RunEvent.StepProbing(StepId.of("node1/pull-images")));
        assertEquals(ComponentId.K3S, selected.getValue());
        scenario.emit(new RunEvent.StepProbing(StepId.of(WellKnownStepIds.TRAEFIK_ADDRESS)));
        assertEquals(ComponentId.TRAEFIK, selected.getValue(), "the image pull does not keep the selection");

        model.selectComponent(ComponentId.KUBE_VIP);
        scenario.emit(new RunEvent.StepProbing(StepId.of(WellKnownStepIds.VIP)))
                .failStep(WellKnownStepIds.TRAEFIK_ADDRESS);
        assertEquals(ComponentId.KUBE_VIP, selected.getValue());
        assertEquals(
                WellKnownStepIds.VIP,
                prepared.plan().info(model.selectedProperty().get()).id().value());

        model.selectComponent(ComponentId.TRAEFIK);
        assertTrue(model.detailProperty().get().orElseThrow().problem().isPresent());
    }

    @Test
    void estimatesRemainingTimeUnlessStalled() {
        model.onEnter();
        scenario.start();
        Duration atStart =
                RemainingTime.estimate(scenario.state(), scenario.now()).orElseThrow();
        scenario.runUntilJoins().startJoin("node2/join-server", 1);
        assertTrue(RemainingTime.estimate(scenario.state(), scenario.now())
                        .orElseThrow()
                        .compareTo(atStart)
                < 0);
        assertTrue(model.remainingProperty().get().endsWith("min left"));

        scenario.pollStep(
                "node2/join-server",
                2,
                Problem.blocking(ProblemCode.IMAGE_UNREACHABLE, Map.of("image", "pause", "node", "node2")));
        assertEquals("", model.remainingProperty().get());
    }

    @Test
    void runsRecoveryKitCheckAsDryRun() {
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared.withOperation(OperationType.KIT_CHECK)));
        model.onEnter();
        assertEquals(List.of(RunEvent.Mode.DRY_RUN), scenario.startedModes);
    }

    @Test
    void preloadsPlanWithoutStartingIt() {
        scenario.draft.preparedProperty().set(Optional.empty());
        model.preload(scenario.prepared);
        assertEquals(Optional.of(scenario.prepared), model.planProperty().getValue());
        model.onEnter();
        assertEquals(List.of(), scenario.startedModes, "no run starts until the user presses Build");
        assertTrue(model.mayGoBack().getValue());
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
        model.onEnter();
        assertEquals(List.of(RunEvent.Mode.APPLY), scenario.startedModes);
    }

    @Test
    void showsPollTargetResponseAndDuration() {
        model.onEnter();
        scenario.runUntilJoins().startJoin("node2/join-server", 3);
        assertEquals(
                scenario.ordinal("node2/join-server"), model.selectedProperty().get());
        StepDetail detail = model.detailProperty().get().orElseThrow();
        assertEquals(StepStatus.VERIFYING, detail.status());
        assertEquals(
                "waiting for Node node2, last status: Ready=True EtcdIsVoter=False, 0:10 elapsed (usually 0:45)",
                fact(detail, "wait"));
        assertEquals("Node absent", fact(detail, "why"));
        assertTrue(fact(detail, "after").contains(texts.get("edge.learner")), fact(detail, "after"));
        assertFalse(detail.slow());
        scenario.advanceSeconds(90);
        model.tick();
        assertTrue(
                model.detailProperty().get().orElseThrow().slow(), "a step is marked as slow long before it times out");
        assertTrue(
                model.activityProperty().get().contains("1:40 elapsed (usually 0:45)"),
                model.activityProperty().get());
    }

    @Test
    void showsAndClearsStallCause() {
        model.onEnter();
        scenario.runUntilJoins().startJoin("node2/join-server", 1);
        int ordinal = scenario.ordinal("node2/join-server");
        List<String> notifications = new ArrayList<>();
        model.addStepListener(
                (step, status) -> notifications.add(step + " " + status + " " + model.hindranceTitle(step)));
        Problem suspect = Problem.blocking(
                ProblemCode.IMAGE_UNREACHABLE, Map.of("image", "registry.example/x:1", "node", "node2"));
        String title = texts.get("problem.image-unreachable.title");
        scenario.pollStep("node2/join-server", 2, suspect).pollStep("node2/join-server", 3, suspect);
        assertEquals(
                title,
                model.detailProperty()
                        .get()
                        .orElseThrow()
                        .stallCause()
                        .orElseThrow()
                        .title());
        assertEquals(
                Optional.empty(), model.detailProperty().get().orElseThrow().problem(), "the step has not failed");
        assertTrue(model.activityProperty().get().contains(title), "the header names the cause");
        assertEquals(
                List.of(suspect.withSeverity(Severity.SHOULD_FIX)),
                model.problems().getValue(),
                "the footer warns");
        scenario.pollStep("node2/join-server", 4, null);
        assertEquals(List.of(), model.problems().getValue());
        assertEquals(
                Optional.empty(), model.detailProperty().get().orElseThrow().stallCause());
        assertEquals(
                List.of(ordinal + " VERIFYING " + title, ordinal + " VERIFYING "),
                notifications,
                "each change is notified once");
        scenario.pollStep("node2/join-server", 5, suspect).failStep("node2/join-server");
        assertEquals(
                Optional.empty(),
                model.detailProperty().get().orElseThrow().stallCause(),
                "the failure replaces the stall cause");
    }

    @Test
    void progressNeverDecreasesAcrossRetry() {
        model.onEnter();
        List<Double> progressValues = new ArrayList<>();
        model.progressProperty().subscribe(value -> progressValues.add(value.doubleValue()));
        scenario.runUntilJoins()
                .startJoin("node2/join-server", 30)
                .failStep("node2/join-server")
                .skipStep("node3/join-server", "node2/join-server")
                .skipStep("cluster/verify", "node2/join-server")
                .end(RunEvent.Outcome.FAILED);
        model.retry();
        scenario.runToSuccess();
        assertEquals(1.0, progressValues.getLast());
        for (int i = 1; i < progressValues.size(); i++) {
            assertTrue(
                    progressValues.get(i) >= progressValues.get(i - 1),
                    "progress decreased from " + progressValues.get(i - 1) + " to " + progressValues.get(i));
        }
    }

    @Test
    void showsRootFailureAndBlockedSteps() {
        model.onEnter();
        model.select(scenario.ordinal("node1/connect"));
        scenario.runUntilJoins();
        assertEquals(scenario.ordinal("node1/connect"), model.selectedProperty().get(), "the user's selection is kept");
        scenario.startJoin("node2/join-server", 2)
                .failStep("node2/join-server")
                .skipStep("node3/join-server", "node2/join-server")
                .end(RunEvent.Outcome.FAILED);
        assertEquals(
                scenario.ordinal("node2/join-server"), model.selectedProperty().get());
        StepDetail detail = model.detailProperty().get().orElseThrow();
        assertEquals(
                texts.get("problem.step-timeout.title"),
                detail.problem().orElseThrow().title());
        assertTrue(
                detail.stallCause().or(detail::problem).orElseThrow().detail().startsWith("x509"));
        model.select(scenario.ordinal("node3/join-server"));
        assertEquals(
                "Join as a server, node2", fact(model.detailProperty().get().orElseThrow(), "blocked"));
        assertEquals(RunPhase.FAILED, model.phaseProperty().getValue());
        assertTrue(model.mayGoBack().getValue());
        assertEquals(PageModel.HIDDEN, model.primaryText().getValue());
    }

    @Test
    void retryRestartsSamePlanOnlyWhenIdle() {
        model.onEnter();
        scenario.start().end(RunEvent.Outcome.FAILED);
        model.retry();
        assertEquals(2, scenario.startedModes.size());
        scenario.start().applyStep("node1/connect", "ssh hearth@192.168.5.11");
        assertEquals(StepStatus.DONE, model.status(scenario.ordinal("node1/connect")));
        model.retry();
        assertEquals(2, scenario.startedModes.size(), "retry does nothing during a run");
    }

    @Test
    void stopUpdatesPhaseAndCallsBackAtEnd() {
        model.onEnter();
        scenario.start();
        List<String> closed = new ArrayList<>();
        model.stop(RunEvent.CancelMode.FINISH_STEPS);
        assertEquals(RunPhase.FINISHING, model.phaseProperty().getValue());
        model.stopThen(RunEvent.CancelMode.NOW, () -> closed.add("closed"));
        assertEquals(List.of(RunEvent.CancelMode.FINISH_STEPS, RunEvent.CancelMode.NOW), scenario.cancels);
        scenario.emit(new RunEvent.CancelRequested(RunEvent.CancelMode.NOW));
        assertEquals(RunPhase.STOPPING, model.phaseProperty().getValue());
        assertEquals(List.of(), closed);
        scenario.end(RunEvent.Outcome.CANCELLED);
        assertEquals(List.of("closed"), closed);
        model.stopThen(RunEvent.CancelMode.NOW, () -> closed.add("at once"));
        assertEquals(List.of("closed", "at once"), closed);
    }

    @Test
    void keepsStoppingPhaseWhenQueuedEventsArriveLate() {
        model.onEnter();
        model.stop(RunEvent.CancelMode.FINISH_STEPS);
        scenario.start();
        assertEquals(RunPhase.FINISHING, model.phaseProperty().getValue());
        model.stop(RunEvent.CancelMode.NOW);
        scenario.emit(new RunEvent.CancelRequested(RunEvent.CancelMode.FINISH_STEPS));
        assertEquals(RunPhase.STOPPING, model.phaseProperty().getValue());
        scenario.end(RunEvent.Outcome.CANCELLED);
        model.retry();
        scenario.start();
        assertEquals(RunPhase.RUNNING, model.phaseProperty().getValue());
    }

    @Test
    void publishesFinalRunStateToDraftModel() {
        model.onEnter();
        scenario.runToSuccess();
        assertEquals(
                RunEvent.Outcome.READY,
                scenario.draft.lastRunProperty().get().orElseThrow().outcome().orElseThrow());
        assertEquals(texts.get("run.show-summary"), model.primaryText().getValue());
    }

    @Test
    void notifiesListenersOncePerBatch() {
        List<Consumer<List<Object>>> sinks = new ArrayList<>();
        List<List<Object>> waiting = new ArrayList<>();
        FxThreadBatchDispatcher batched = new FxThreadBatchDispatcher() {
            @Override
            @SuppressWarnings("unchecked")
            public <T> Consumer<T> connect(Consumer<List<T>> sink) {
                List<Object> queue = new ArrayList<>();
                sinks.add((Consumer<List<Object>>) (Consumer<?>) sink);
                waiting.add(queue);
                return queue::add;
            }
        };
        model = new ViewModelFactory(scenario.adapters()).run(scenario.draft, texts, scenario::now, batched);
        List<String> notifications = new ArrayList<>();
        model.addStepListener((ordinal, status) -> notifications.add(ordinal + " " + status));
        model.onEnter();
        scenario.start().applyStep("node1/connect", "ssh");
        sinks.getFirst().accept(waiting.getFirst());
        assertEquals(List.of(scenario.ordinal("node1/connect") + " DONE"), notifications);
    }

    @Test
    void reportsRunThatStartsAndEndsInOneBatch() {
        List<Runnable> frame = new ArrayList<>();
        FxThreadBatchDispatcher batched = new FxThreadBatchDispatcher() {
            @Override
            public <T> Consumer<T> connect(Consumer<List<T>> sink) {
                List<T> batch = new ArrayList<>();
                frame.add(() -> sink.accept(List.copyOf(batch)));
                return batch::add;
            }
        };
        model = new ViewModelFactory(scenario.adapters()).run(scenario.draft, texts, scenario::now, batched);
        List<Boolean> ends = new ArrayList<>();
        model.setOperationHandlers((finished, ready) -> ends.add(ready), page -> {});
        model.begin(scenario.prepared);
        for (int runs = 1; runs <= 2; runs++) {
            scenario.start().end(RunEvent.Outcome.FAILED);
            frame.removeFirst().run();
            assertEquals(runs, ends.size());
            model.retry();
        }
    }

    @Test
    void logsEachEventAndAppliesFilter() {
        model.onEnter();
        scenario.start()
                .applyStep("node1/connect", "ssh hearth@192.168.5.11")
                .applyStep("node2/connect", "ssh hearth@192.168.5.12");
        assertEquals(
                7,
                model.log().visible().size(),
                "one line for the run's start, and three per step: start, output and completion");
        model.log().setFilter(new LogFilter("node2", "", LogLevel.OUTPUT, "", ""), false);
        assertTrue(model.log().visible().stream().allMatch(line -> line.step().startsWith("node2/")));
        assertEquals(3, model.log().visible().size());
        model.log().setFilter(new LogFilter("", "", LogLevel.OUTPUT, "node1/connect", "SUDO"), false);
        assertEquals(1, model.log().visible().size());
        scenario.applyStep("node3/connect", "sudo");
        assertEquals(1, model.log().visible().size(), "the filter also applies to new lines");
    }

    @Test
    void filtersLogByLevelAndComponent() {
        model.onEnter();
        scenario.start().logOutput("node1/connect", "what a machine said").failStep("node1/connect");
        model.log().setFilter(new LogFilter("", "", LogLevel.EVENT, "", ""), false);
        assertTrue(model.log().visible().stream().noneMatch(line -> line.text().contains("what a machine said")));
        assertTrue(model.log().visible().size() > 1);
        model.log().setFilter(new LogFilter("", "", LogLevel.PROBLEM, "", ""), false);
        assertEquals(
                List.of("node1/connect"),
                model.log().visible().stream().map(line -> line.step()).toList());
        String component =
                scenario.plan().info(scenario.ordinal("node1/connect")).component();
        model.log().setFilter(new LogFilter("", component, LogLevel.OUTPUT, "", ""), false);
        assertEquals(2, model.log().visible().size(), "all lines match except the start of the run");
        model.log().setFilter(new LogFilter("", "no-such-part", LogLevel.OUTPUT, "", ""), false);
        assertEquals(0, model.log().visible().size());
    }

    @Test
    void warnsThatUnreachableRemovedNodeMayReturn() {
        model.onEnter();
        scenario.start()
                .satisfyStep(
                        "node2/connect",
                        StepObservation.of(
                                MessageKey.K3S_STILL_INSTALLED.of("node2"), new StepFact.K3sLeftInstalled("node2")));
        scenario.end(RunEvent.Outcome.READY);
        assertTrue(
                model.activityProperty().get().endsWith(texts.get("removal.returns", Map.of("node", "node2"))),
                model.activityProperty().get());
    }

    @Test
    void showsEvidenceOfDependencies() {
        model.onEnter();
        scenario.runUntilJoins().startJoin("node2/join-server", 1);
        model.select(scenario.ordinal("node2/join-server"));
        String after = fact(model.detailProperty().get().orElseThrow(), "after");
        assertTrue(after.contains("Satisfied: as planned"), after);
    }

    @Test
    void reportCoversEveryStep() {
        model.onEnter();
        scenario.runUntilJoins()
                .startJoin("node2/join-server", 2)
                .failStep("node2/join-server")
                .end(RunEvent.Outcome.FAILED);
        RunReport report = model.report(step -> List.of()).orElseThrow();
        assertEquals("hearth-homelab-report.txt", report.name());
        for (int i = 0; i < scenario.plan().size(); i++) {
            StepId id = scenario.plan().info(i).id();
            assertTrue(report.text().contains(id.value()), id.value());
        }
        assertTrue(report.text().contains("problem: step-timeout"));
        assertTrue(report.text().contains("polled: Node node2 -> Ready=True EtcdIsVoter=False"));
        assertTrue(report.text().contains("accepted findings\n  -\n"));
        assertTrue(report.text().matches("(?s).*\nversion: \\S+\n.*"), report.text());
    }

    @Test
    void reportListsAcceptedFindingsAndMasksSecrets() {
        scenario.secrets.put(SecretRef.sudoPassword("node2"), Secret.of("canary-sudo"));
        scenario.draft.set(ClusterDraft.empty().withAccepted(Set.of("res.disk/node2")));
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
        model.onEnter();
        scenario.start()
                .logOutput("node1/connect", "a command printed canary-sudo")
                .applyStep("node1/connect", "evidence canary-sudo");
        String text = model.report(step -> List.of()).orElseThrow().text();
        assertTrue(text.contains("accepted findings\n  res.disk/node2\n"), text);
        assertTrue(text.contains("a command printed ***"), text);
        assertFalse(text.contains("canary"), text);
    }

    @Test
    void logEvictsOldestLinesAndKeepsRowsConsistent() {
        Random random = new Random(7);
        LogModel log = new LogModel();
        log.setFilter(new LogFilter("a", "", LogLevel.OUTPUT, "", ""), false);
        List<LogLine> allLines = new ArrayList<>();
        while (allLines.size() < 250_000) {
            List<LogLine> batch = new ArrayList<>();
            for (int i = random.nextInt(9_000); i >= 0; i--) {
                batch.add(new LogLine(
                        ScriptedRun.START,
                        random.nextBoolean() ? "a/x" : "b/x",
                        "",
                        LogLevel.OUTPUT,
                        "line " + (allLines.size() + batch.size())));
            }
            allLines.addAll(batch);
            log.add(batch);
            int kept = log.all().size();
            assertTrue(
                    kept <= LogModel.CAPACITY * 11 / 10 && (kept == allLines.size() || kept >= LogModel.CAPACITY),
                    "kept " + kept + " of " + allLines.size());
            assertEquals(
                    allLines.subList(allLines.size() - kept, allLines.size()).stream()
                            .filter(line -> line.step().startsWith("a"))
                            .count(),
                    log.visible().size());
        }
        assertEquals(allLines.getLast().text(), log.all().getLast().text());
        assertEquals(
                allLines.stream()
                        .filter(line -> line.step().startsWith("a"))
                        .toList()
                        .getLast(),
                log.visible().getLast().line());
    }

    private static String fact(StepDetail detail, String kind) {
        return detail.facts().stream()
                .filter(fact -> fact.kind().equals(kind))
                .map(Fact::text)
                .findFirst()
                .orElse("no " + kind + " in " + detail);
    }
}
