// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.component.ComponentHealth;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import dev.hearth.ui.componentgraph.ComponentCard.NodeRow;
import dev.hearth.ui.dryrun.DryRunResult;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.members.ClusterMember;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Derives the cards from a dry run, a run or a health check. No card takes its state from another component. */
public final class ComponentCards {
    private final ComponentSteps steps;
    private final PreparedPlan prepared;
    private final PlanLabels labels;

    public ComponentCards(ComponentSteps steps, Texts texts) {
        this.steps = steps;
        this.prepared = steps.prepared();
        this.labels = new PlanLabels(texts);
    }

    /**
     * Returns the cards for the Review page.
     *
     * @param probing whether the dry run is still in progress
     */
    public List<ComponentCard> forReview(DryRunResult dryRun, boolean probing) {
        return mapComponents((info, ordinals) -> new ComponentCard(
                info,
                reviewState(ordinals, dryRun, probing),
                info.version(),
                plannedFigure(info),
                0,
                Optional.empty(),
                nodeRows(info, prepared.spec(), node -> reviewState(onNode(ordinals, node), dryRun, probing)),
                // The list of planned changes already shows the problems, with links to their fields.
                List.of(),
                List.of(),
                List.of(),
                ordinals.stream()
                        .filter(ordinal -> dryRun.changesByStep().containsKey(ordinal))
                        .map(ordinal -> labels.step(prepared.plan().info(ordinal)))
                        .distinct()
                        .toList()));
    }

    private ComponentState reviewState(List<Integer> ordinals, DryRunResult dryRun, boolean probing) {
        List<StepId> ids = ordinals.stream()
                .map(ordinal -> prepared.plan().info(ordinal).id())
                .toList();
        if (ids.stream().anyMatch(dryRun.failed()::containsKey)) {
            return ComponentState.BLOCKED;
        }
        if (ordinals.stream().anyMatch(ordinal -> dryRun.changesByStep().containsKey(ordinal))) {
            return ComponentState.PLANNED;
        }
        if (!ids.isEmpty() && ids.stream().allMatch(dryRun.satisfied()::containsKey)) {
            return ComponentState.UP_TO_DATE;
        }
        return probing ? ComponentState.CHECKING : ComponentState.NOT_CHECKED;
    }

    /** Returns the cards for the Build page. */
    public List<ComponentCard> forRun(RunState run) {
        return mapComponents((info, ordinals) -> new ComponentCard(
                info,
                runState(ordinals, run),
                info.version(),
                plannedFigure(info),
                ordinals.stream()
                        .mapToDouble(ordinal -> run.status(ordinal).isReady() ? 1 : 0)
                        .average()
                        .orElse(0),
                Optional.empty(),
                nodeRows(info, prepared.spec(), node -> runState(onNode(ordinals, node), run)),
                List.of(),
                List.of(),
                List.of(),
                List.of()));
    }

    /**
     * In an existing cluster, a component that the run has not reached is probably running, so it is not called
     * Waiting. It is not called Installed either, because nothing has confirmed that yet.
     */
    private ComponentState runState(List<Integer> ordinals, RunState run) {
        boolean existing = prepared.operation() != OperationType.BUILD;
        List<StepState> states =
                ordinals.stream().map(ordinal -> run.step(ordinal.intValue())).toList();
        boolean applied = states.stream().anyMatch(step -> step.work().attempt() > 0);
        if (states.isEmpty()) {
            return ComponentState.NOT_CHECKED;
        }
        if (states.stream().anyMatch(step -> step.status() == StepStatus.FAILED)) {
            return ComponentState.FAILED;
        }
        if (states.stream().allMatch(step -> step.status().isReady())) {
            return existing ? ComponentState.UP_TO_DATE : ComponentState.INSTALLED;
        }
        if (states.stream().anyMatch(step -> step.currentSuspectedCause().isPresent())) {
            return ComponentState.STALLED;
        }
        if (applied && run.outcome().isPresent()) {
            return ComponentState.INCOMPLETE;
        }
        if (applied) {
            return existing ? ComponentState.UPDATING : ComponentState.INSTALLING;
        }
        if (states.stream().anyMatch(step -> step.status().isRunning())) {
            return ComponentState.CHECKING;
        }
        return existing ? ComponentState.NOT_CHECKED : ComponentState.WAITING;
    }

    /**
     * Returns the cards for the dashboard before a dry run has a result. Versions and key figures are the observed
     * ones, never the planned ones.
     *
     * @param members the nodes as the API server reports them now; empty while it does not respond
     */
    public static List<ComponentCard> forHealth(
            List<ComponentInfo> components,
            ClusterSpec spec,
            List<ComponentHealth> health,
            List<ClusterMember> members,
            Texts texts) {
        return components.stream()
                .map(info -> {
                    ComponentHealth observed = health.stream()
                            .filter(each -> each.id().equals(info.id()))
                            .findFirst()
                            .orElseGet(() -> ComponentHealth.unknown(info.id()));
                    List<NodeRow> nodes = nodeRows(info, spec, node -> memberState(node, members));
                    // The node watch reports a lost node before the next health check does.
                    boolean outdated = observed.state() == ComponentHealth.State.HEALTHY
                            && nodes.stream()
                                    .anyMatch(node -> node.state() == ComponentState.NOT_READY
                                            || node.state() == ComponentState.DEGRADED);
                    return new ComponentCard(
                            info,
                            outdated ? ComponentState.DEGRADED : healthState(observed.state()),
                            observed.version(),
                            outdated ? "" : texts.get(observed.keyFigure()),
                            0,
                            Optional.of(Drift.NOT_CHECKED),
                            nodes,
                            observed.problems(),
                            observed.warnings(),
                            observed.notChecked().stream().map(texts::get).toList(),
                            List.of());
                })
                .toList();
    }

    /**
     * Like {@link #forHealth}, with each component's drift.
     *
     * @param dryRun the state of each step in the last dry run, by ordinal
     */
    public List<ComponentCard> forCluster(
            List<ComponentHealth> health, IntFunction<StepState> dryRun, List<ClusterMember> members) {
        return forHealth(prepared.components(), prepared.spec(), health, members, labels.texts()).stream()
                .map(card -> withDrift(card, dryRun))
                .toList();
    }

    private ComponentCard withDrift(ComponentCard card, IntFunction<StepState> dryRun) {
        List<Integer> ordinals = steps.stepsOf(card.id());
        List<Integer> drifted = ordinals.stream()
                .filter(ordinal -> isDrifted(ordinal, dryRun.apply(ordinal)))
                .toList();
        boolean allProbed =
                !ordinals.isEmpty() && ordinals.stream().allMatch(ordinal -> wasProbed(dryRun.apply(ordinal)));
        Drift drift = !drifted.isEmpty() ? Drift.DRIFTED : allProbed ? Drift.IN_SYNC : Drift.NOT_CHECKED;
        Stream<Problem> dryRunProblems = ordinals.stream()
                .flatMap(ordinal -> dryRun.apply(ordinal).problem().stream())
                .filter(problem -> card.problems().stream().noneMatch(known -> known.code() == problem.code()));
        return new ComponentCard(
                card.info(),
                card.state(),
                card.version(),
                card.keyFigure(),
                0,
                Optional.of(drift),
                card.nodes(),
                Stream.concat(card.problems().stream(), dryRunProblems)
                        .distinct()
                        .toList(),
                card.warnings(),
                card.notChecked(),
                drifted.stream()
                        .map(ordinal -> labels.stepInLane(prepared.plan().info(ordinal)))
                        .toList());
    }

    private static boolean wasProbed(StepState step) {
        return step.status().isReady()
                || (step.status() == StepStatus.NEEDED
                        && step.work().knownAfter().isEmpty());
    }

    /** Steps that only prepare this computer may be pending, because another computer may have built the cluster. */
    private boolean isDrifted(int ordinal, StepState step) {
        return step.status() == StepStatus.NEEDED
                && wasProbed(step)
                && (step.work().drifted()
                        || !prepared.plan().steps().get(ordinal).isLocalPreparation());
    }

    private static ComponentState healthState(ComponentHealth.State state) {
        return switch (state) {
            case HEALTHY -> ComponentState.HEALTHY;
            case DEGRADED -> ComponentState.DEGRADED;
            case DOWN -> ComponentState.DOWN;
            case UNKNOWN -> ComponentState.UNKNOWN;
        };
    }

    private static ComponentState memberState(String node, List<ClusterMember> members) {
        return members.stream()
                .filter(member -> member.name().equals(node))
                .findFirst()
                .map(member -> switch (member.ready()) {
                    case "True" -> member.isHealthy() ? ComponentState.READY : ComponentState.DEGRADED;
                    case "False", "Unknown" -> ComponentState.NOT_READY;
                    default -> ComponentState.UNKNOWN;
                })
                .orElse(ComponentState.UNKNOWN);
    }

    private List<ComponentCard> mapComponents(BiFunction<ComponentInfo, List<Integer>, ComponentCard> toCard) {
        return prepared.components().stream()
                .map(info -> toCard.apply(info, steps.stepsOf(info.id())))
                .toList();
    }

    private static List<NodeRow> nodeRows(
            ComponentInfo info, ClusterSpec spec, Function<String, ComponentState> stateOfNode) {
        return info.id().equals(ComponentId.K3S)
                ? spec.nodes().stream()
                        .map(node -> new NodeRow(node.name(), stateOfNode.apply(node.name())))
                        .toList()
                : List.of();
    }

    private List<Integer> onNode(List<Integer> ordinals, String node) {
        return ordinals.stream()
                .filter(ordinal -> node.equals(prepared.plan().info(ordinal).node()))
                .toList();
    }

    private String plannedFigure(ComponentInfo info) {
        return new ComponentTexts(labels.texts()).plannedFigure(info.id(), prepared.spec());
    }
}
