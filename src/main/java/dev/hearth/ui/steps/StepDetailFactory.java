// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.ProblemText;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.steps.StepDetail.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns the state of a run and its steps into display text. */
public final class StepDetailFactory {
    private static final Set<ProblemCode> LOCK_PROBLEMS =
            Set.of(ProblemCode.CLUSTER_BUSY, ProblemCode.CLUSTER_LOCK_STALE, ProblemCode.CLUSTER_TAKEN_OVER);

    private final Plan plan;
    private final PlanLabels labels;
    private final Optional<Problem> liveLockHolder;

    /**
     * Creates the factory.
     *
     * @param liveLockHolder if the run failed on a cluster lock that seemed stale and its holder has since turned out
     *     to be running, the problem that says so
     */
    public StepDetailFactory(Plan plan, PlanLabels labels, Optional<Problem> liveLockHolder) {
        this.plan = plan;
        this.labels = labels;
        this.liveLockHolder = liveLockHolder;
    }

    /**
     * Describes a step.
     *
     * @param evidence given a step's index in the plan, returns what shows that the step is complete, or an empty
     *     message while it is not
     */
    public StepDetail create(StepState state, int ordinal, Instant now, IntFunction<LocalizableMessage> evidence) {
        StepInfo info = plan.info(ordinal);
        List<Fact> facts = new ArrayList<>();
        add(facts, "wait", activity(info, state, now), false);
        add(
                facts,
                "blocked",
                state.skippedBy()
                        .flatMap(plan::ordinal)
                        .map(blocker -> labels.stepInLane(plan.info(blocker)))
                        .orElse(""),
                false);
        add(facts, "evidence", labels.evidence(state.evidence().message()), true);
        add(facts, "why", labels.evidence(state.work().reason()), true);
        add(
                facts,
                "changes",
                state.work().changes().stream().map(this::change).collect(Collectors.joining("\n")),
                false);
        add(
                facts,
                "took",
                state.duration()
                        .filter(duration -> state.status().isReady())
                        .map(duration -> labels.texts()
                                .get(
                                        "run.took",
                                        Map.of(
                                                "took",
                                                PlanLabels.formatDuration(duration),
                                                "usually",
                                                PlanLabels.formatDuration(info.expectedDuration()))))
                        .orElse(""),
                false);
        add(
                facts,
                "after",
                info.edges().stream().map(edge -> edge(edge, evidence)).collect(Collectors.joining("\n")),
                false);
        return new StepDetail(
                ordinal,
                labels.step(info),
                labels.lane(Optional.ofNullable(info.node()).orElse(GraphModel.CLUSTER_LANE)),
                state.status(),
                isSlow(info, state, now),
                facts,
                state.currentSuspectedCause().map(problem -> ProblemText.of(problem, labels.texts())),
                state.problem()
                        .map(this::withCurrentLockState)
                        .map(problem -> ProblemText.of(problem, labels.texts())));
    }

    /**
     * Describes what a running step is doing: what it polls, the last response, and its elapsed and expected time.
     * Empty if it is not running.
     */
    private String activity(StepInfo info, StepState state, Instant now) {
        if (!state.status().isRunning()) {
            return "";
        }
        Map<String, String> values = Map.of(
                "polled",
                labels.evidence(state.poll().pollTarget()),
                "answer",
                state.poll().status().isEmpty()
                        ? "-"
                        : labels.evidence(state.poll().status()),
                "elapsed",
                PlanLabels.formatDuration(elapsed(state, now)),
                "usually",
                PlanLabels.formatDuration(info.expectedDuration()),
                "note",
                labels.evidence(state.progress().note()));
        if (state.poll().probeCount() > 0 && state.status() != StepStatus.ACTING) {
            return labels.texts().get("run.wait.polling", values);
        }
        return labels.texts().get(state.progress().note().isEmpty() ? "run.wait.working" : "run.wait.progress", values);
    }

    /**
     * Describes the first stalled step, or else the last running step, and the number of other running steps. Empty if
     * none is running.
     */
    public String describeProgress(RunState run, Instant instant) {
        int[] running = run.running();
        if (running.length == 0) {
            return "";
        }
        int shown = IntStream.of(running)
                .filter(ordinal -> run.step(ordinal).currentSuspectedCause().isPresent())
                .findFirst()
                .orElse(running[running.length - 1]);
        String doing = run.step(shown)
                .currentSuspectedCause()
                .map(cause ->
                        labels.stalled(ProblemText.of(cause, labels.texts()).title()))
                .orElseGet(() -> activity(plan.info(shown), run.step(shown), instant));
        String text =
                labels.texts().get("run.now", Map.of("step", labels.stepInLane(plan.info(shown)), "doing", doing));
        return running.length == 1
                ? text
                : labels.texts().get("run.now.more", Map.of("now", text, "more", Integer.toString(running.length - 1)));
    }

    /** Describes the outcome of a run, or the problem that stopped the run as a whole rather than one of its steps. */
    public String describeOutcome(RunState run) {
        return run.problem()
                .map(problem -> ProblemText.of(problem, labels.texts()).found())
                .orElseGet(() -> counts(run) + rejoinWarning(run));
    }

    /**
     * Returns a warning if a removed node could not be reached: k3s is still installed there, so the node will rejoin
     * by itself.
     */
    private String rejoinWarning(RunState run) {
        return IntStream.range(0, plan.size())
                .mapToObj(ordinal -> run.step(ordinal)
                        .evidence()
                        .find(StepFact.K3sLeftInstalled.class)
                        .map(StepFact.K3sLeftInstalled::node))
                .flatMap(Optional::stream)
                .findFirst()
                .map(node -> ". " + labels.texts().get("removal.returns", Map.of("node", node)))
                .orElse("");
    }

    /** Returns the number of steps with each outcome, omitting zero counts. */
    private String counts(RunState run) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put("done", run.count(StepStatus.DONE));
        counts.put("satisfied", run.count(StepStatus.SATISFIED));
        counts.put("failed", run.count(StepStatus.FAILED));
        counts.put("skipped", run.count(StepStatus.SKIPPED) + run.count(StepStatus.CANCELLED));
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> labels.texts()
                        .get("run.end." + count.getKey(), Map.of("count", Integer.toString(count.getValue()))))
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the reasons why a run failed. A cluster lock problem blocks every step and is listed once, regardless of
     * which server reported it and when.
     */
    public List<Problem> problems(RunState run) {
        List<Problem> all = new ArrayList<>(run.problem().stream().toList());
        plan.steps()
                .forEach(step -> plan.ordinal(step.info().id())
                        .ifPresent(ordinal -> run.step(ordinal).problem().ifPresent(all::add)));
        Set<Object> reported = new HashSet<>();
        return all.stream()
                .map(this::withCurrentLockState)
                .filter(problem -> reported.add(LOCK_PROBLEMS.contains(problem.code()) ? problem.code() : problem))
                .toList();
    }

    private Problem withCurrentLockState(Problem problem) {
        return problem.code() == ProblemCode.CLUSTER_LOCK_STALE ? liveLockHolder.orElse(problem) : problem;
    }

    private static Duration elapsed(StepState state, Instant now) {
        return state.startedAt().map(started -> Duration.between(started, now)).orElse(Duration.ZERO);
    }

    private static boolean isSlow(StepInfo info, StepState state, Instant now) {
        return state.status().isRunning()
                && elapsed(state, now)
                                .compareTo(info.expectedDuration()
                                        .multipliedBy(3)
                                        .dividedBy(2)
                                        .plusSeconds(5))
                        > 0;
    }

    private String change(PlannedChange change) {
        return labels.change(change);
    }

    private String edge(Edge edge, IntFunction<LocalizableMessage> evidence) {
        LocalizableMessage edgeEvidence =
                plan.ordinal(edge.dependency()).map(evidence::apply).orElse(LocalizableMessage.EMPTY);
        String dependency = plan.ordinal(edge.dependency())
                .map(ordinal -> labels.stepInLane(plan.info(ordinal)))
                .orElse(edge.dependency().value());
        return labels.texts()
                .get(
                        edgeEvidence.isEmpty() ? "run.edge" : "run.edge.met",
                        Map.of(
                                "step",
                                dependency,
                                "why",
                                labels.edgeReason(edge.reasonKey()),
                                "evidence",
                                labels.evidence(edgeEvidence)));
    }

    private static void add(List<Fact> facts, String kind, String text, boolean verbatim) {
        if (!text.isBlank()) {
            facts.add(new Fact(kind, text, verbatim));
        }
    }
}
