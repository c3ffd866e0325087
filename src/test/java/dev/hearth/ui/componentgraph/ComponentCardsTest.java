// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import static dev.hearth.domain.component.ComponentId.ARGO_CD;
import static dev.hearth.domain.component.ComponentId.CERT_MANAGER;
import static dev.hearth.domain.component.ComponentId.K3S;
import static dev.hearth.domain.component.ComponentId.KUBE_VIP;
import static dev.hearth.domain.component.ComponentId.METALLB;
import static dev.hearth.domain.component.ComponentId.SEALED_SECRETS;
import static dev.hearth.domain.component.ComponentId.TRAEFIK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.component.ComponentHealth;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import dev.hearth.ui.componentgraph.ComponentCard.NodeRow;
import dev.hearth.ui.dryrun.DryRunResult;
import dev.hearth.ui.members.ClusterMember;
import dev.hearth.ui.testing.UiSamples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComponentCardsTest {
    private static final Texts TEXTS = Texts.forLocale(Locale.ENGLISH);
    private static final Problem PROBLEM =
            Problem.blocking(ProblemCode.NODE_AWAY, Map.of("node", "node2", "found", ""));

    private final PreparedPlan prepared = ComponentPlans.fullPlatform();
    private final ComponentSteps steps = new ComponentSteps(prepared);
    private final ComponentCards cards = new ComponentCards(steps, TEXTS);
    private final List<JournalEntry> entries = new ArrayList<>();

    @Test
    void listsPlannedComponentsInInstallOrder() {
        assertEquals(
                List.of(K3S, KUBE_VIP, SEALED_SECRETS, CERT_MANAGER, METALLB, TRAEFIK, ARGO_CD),
                cards.forRun(run()).stream().map(ComponentCard::id).toList());
        assertEquals("192.168.1.201-220", card(cards.forRun(run()), METALLB).keyFigure());
        assertEquals(
                List.of(K3S, KUBE_VIP),
                ComponentPlans.controlPlaneOnly().components().stream()
                        .map(ComponentInfo::id)
                        .toList());
    }

    @Test
    void assignsSharedStepsToComponents() {
        assertEquals(K3S, steps.ownerOf(ordinal("node2/join-server")));
        assertEquals(SEALED_SECRETS, steps.ownerOf(ordinal("desktop/recovery-kit")));
        assertEquals(TRAEFIK, steps.ownerOf(ordinal(WellKnownStepIds.RECOVERY_KIT_COMPLETE)));
    }

    @Test
    void derivesBuildProgressFromSteps() {
        StepId first = firstStep(TRAEFIK);
        assertEquals(ComponentState.WAITING, runState(TRAEFIK));
        emit(new RunEvent.StepActing(first, 1, LocalizableMessage.EMPTY, List.of()));
        assertEquals(ComponentState.INSTALLING, runState(TRAEFIK));
        emit(new RunEvent.StepVerifying(
                first, 1, LocalizableMessage.EMPTY, LocalizableMessage.EMPTY, Duration.ZERO, PROBLEM));
        assertEquals(ComponentState.STALLED, runState(TRAEFIK));
        emit(new RunEvent.StepDone(first, StepObservation.NONE, Duration.ZERO));
        assertEquals(ComponentState.INSTALLING, runState(TRAEFIK), "between two steps");
        satisfy(TRAEFIK);
        assertEquals(ComponentState.INSTALLED, runState(TRAEFIK));
        assertEquals(ComponentState.WAITING, runState(ARGO_CD));
    }

    @Test
    void marksOnlyTheFailedComponentAndNodeAsFailed() {
        StepId join = StepId.of("node2/join-server");
        emit(new RunEvent.StepActing(StepId.of("node3/upload-k3s"), 1, LocalizableMessage.EMPTY, List.of()));
        emit(new RunEvent.StepFailed(join, PROBLEM));
        emit(new RunEvent.StepSkipped(firstStep(SEALED_SECRETS), join));
        emit(new RunEvent.RunEnded(RunEvent.Outcome.FAILED, Duration.ZERO));

        assertEquals(ComponentState.FAILED, runState(K3S));
        assertEquals(ComponentState.WAITING, runState(SEALED_SECRETS));
        assertEquals(
                List.of(ComponentState.WAITING, ComponentState.FAILED, ComponentState.INCOMPLETE),
                nodeStates(cards.forRun(run())));
        assertEquals(ordinal(join.value()), steps.mostRelevantStep(K3S, run()::step));
    }

    @Test
    void neverShowsComponentsOfExistingClusterAsWaiting() {
        emit(new RunEvent.StepActing(StepId.of("node3/join-server"), 1, LocalizableMessage.EMPTY, List.of()));
        satisfy(KUBE_VIP);
        for (OperationType operation : List.of(OperationType.ADD_NODE, OperationType.REPAIR)) {
            List<ComponentCard> shown =
                    new ComponentCards(new ComponentSteps(prepared.withOperation(operation)), TEXTS).forRun(run());
            assertEquals(ComponentState.UPDATING, card(shown, K3S).state());
            assertEquals(ComponentState.UP_TO_DATE, card(shown, KUBE_VIP).state());
            assertEquals(ComponentState.NOT_CHECKED, card(shown, TRAEFIK).state());
        }
    }

    @Test
    void reviewSeparatesPlannedBlockedAndUncheckedComponents() {
        emit(new RunEvent.StepFailed(firstStep(K3S), PROBLEM));
        satisfy(KUBE_VIP);
        emit(new RunEvent.StepUnknown(firstStep(METALLB), "cluster/kubeconfig", List.of()));
        DryRunResult dryRun = DryRunResult.empty().with(entries, prepared);

        List<ComponentCard> shown = cards.forReview(dryRun, false);
        assertEquals(ComponentState.BLOCKED, card(shown, K3S).state());
        assertEquals(ComponentState.UP_TO_DATE, card(shown, KUBE_VIP).state());
        assertEquals(ComponentState.PLANNED, card(shown, METALLB).state());
        assertEquals(ComponentState.NOT_CHECKED, card(shown, TRAEFIK).state());
        assertEquals(
                ComponentState.CHECKING,
                card(cards.forReview(dryRun, true), TRAEFIK).state());
    }

    @Test
    void keepsHealthAndDriftIndependent() {
        satisfy(METALLB);
        satisfy(ARGO_CD);
        emit(new RunEvent.StepWouldAct(firstStep(TRAEFIK), LocalizableMessage.EMPTY, List.of(), true));
        emit(new RunEvent.StepUnknown(firstStep(CERT_MANAGER), "cluster/kubeconfig", List.of()));

        List<ComponentCard> shown = cards.forCluster(List.of(down(METALLB), healthy(TRAEFIK)), run()::step, List.of());

        assertEquals(ComponentState.DOWN, card(shown, METALLB).state());
        assertEquals(Optional.of(Drift.IN_SYNC), card(shown, METALLB).drift());
        assertEquals(List.of(PROBLEM), card(shown, METALLB).problems());
        assertEquals(ComponentState.HEALTHY, card(shown, TRAEFIK).state());
        assertEquals(Optional.of(Drift.DRIFTED), card(shown, TRAEFIK).drift());
        assertEquals(Optional.of(Drift.NOT_CHECKED), card(shown, CERT_MANAGER).drift());
        assertEquals(ComponentState.UNKNOWN, card(shown, ARGO_CD).state(), "in sync does not imply healthy");
        assertEquals("", card(shown, ARGO_CD).version(), "the planned version was not observed");
    }

    @Test
    void showsWarningsAndSkippedChecksWithoutChangingState() {
        List<ComponentCard> shown = cards.forCluster(
                List.of(
                        healthy(K3S).withNotChecked(List.of(LocalizableMessage.verbatim("etcd alarms"))),
                        healthy(METALLB),
                        healthy(TRAEFIK).withWarnings(List.of(PROBLEM))),
                run()::step,
                List.of());
        ComponentTexts texts = new ComponentTexts(TEXTS);
        ComponentGraphViewModel model = new ComponentGraphViewModel();
        model.show(shown);
        model.followMostUrgent();

        assertEquals(List.of("etcd alarms"), card(shown, K3S).notChecked());
        assertEquals("Partly checked", texts.caveat(card(shown, K3S)));
        assertEquals("", texts.caveat(card(shown, METALLB)));
        assertEquals(ComponentState.HEALTHY, card(shown, TRAEFIK).state());
        assertEquals(List.of(PROBLEM), card(shown, TRAEFIK).warnings());
        assertEquals("1 warning", texts.caveat(card(shown, TRAEFIK)));
        assertEquals(TRAEFIK, model.selectedIdProperty().getValue());
    }

    @Test
    void showsUnreportedNodeAsUnknown() {
        List<NodeSpec> nodes = prepared.spec().nodes();
        List<ClusterMember> members = List.of(
                ClusterMember.of(nodes.get(0), Map.of("Ready", "True", "EtcdIsVoter", "True")),
                ClusterMember.of(nodes.get(1), Map.of("Ready", "Unknown")),
                ClusterMember.of(nodes.get(2), Map.of()));
        assertEquals(
                List.of(ComponentState.READY, ComponentState.NOT_READY, ComponentState.UNKNOWN),
                nodeStates(cards.forCluster(List.of(), run()::step, members)));
    }

    @Test
    void degradesHealthyK3sAsSoonAsNodeIsNotReady() {
        List<ClusterMember> members =
                List.of(ClusterMember.of(prepared.spec().firstServer(), Map.of("Ready", "False")));
        List<ComponentCard> shown = cards.forCluster(List.of(healthy(K3S), healthy(TRAEFIK)), run()::step, members);
        assertEquals(ComponentState.DEGRADED, card(shown, K3S).state());
        assertEquals(ComponentState.HEALTHY, card(shown, TRAEFIK).state());
    }

    @Test
    void selectionFollowsEarliestFaultUntilUserPicksCard() {
        ComponentGraphViewModel model = new ComponentGraphViewModel();
        model.show(cards.forCluster(List.of(down(METALLB), down(TRAEFIK)), run()::step, List.of()));
        model.followMostUrgent();
        assertEquals(METALLB, model.selectedIdProperty().getValue());

        model.pick(ARGO_CD);
        model.followMostUrgent();
        assertEquals(ARGO_CD, model.selectedProperty().getValue().orElseThrow().id());

        PreparedPlan smaller = ComponentPlans.controlPlaneOnly();
        model.show(new ComponentCards(new ComponentSteps(smaller), TEXTS).forRun(RunState.of(smaller.plan())));
        assertEquals(K3S, model.selectedIdProperty().getValue());
        assertFalse(model.isPicked());
    }

    @Test
    void everyComponentAndStateHasTextsInBothLanguages() {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.GERMAN)) {
            ComponentTexts texts = new ComponentTexts(Texts.forLocale(locale));
            for (ComponentInfo info : prepared.components()) {
                Stream.concat(
                                Stream.of(
                                        texts.purpose(info.id()),
                                        texts.impact(info.id()),
                                        texts.plannedFigure(info.id(), prepared.spec())),
                                info.dependencies().stream().map(texts::edgeLabel))
                        .forEach(text -> assertFalse(text.isEmpty() || text.contains("{"), info.id() + ": " + text));
            }
            for (ComponentState state : ComponentState.values()) {
                assertTrue(texts.texts().has(state.textKey()), state.textKey());
            }
        }
    }

    private static ComponentHealth down(ComponentId id) {
        return new ComponentHealth(id, ComponentHealth.State.DOWN, "v1", LocalizableMessage.EMPTY, List.of(PROBLEM));
    }

    private static ComponentHealth healthy(ComponentId id) {
        return new ComponentHealth(id, ComponentHealth.State.HEALTHY, "v1", LocalizableMessage.EMPTY, List.of());
    }

    private void emit(RunEvent event) {
        entries.add(new JournalEntry(entries.size() + 1L, UiSamples.NOW, event));
    }

    private void satisfy(ComponentId id) {
        steps.stepsOf(id)
                .forEach(ordinal -> emit(
                        new RunEvent.StepSatisfied(prepared.plan().info(ordinal).id(), StepObservation.NONE)));
    }

    private RunState run() {
        return RunState.replay(prepared.plan(), entries);
    }

    private ComponentState runState(ComponentId id) {
        return card(cards.forRun(run()), id).state();
    }

    private int ordinal(String step) {
        return prepared.plan().ordinal(StepId.of(step)).orElseThrow();
    }

    private StepId firstStep(ComponentId id) {
        return prepared.plan().info(steps.stepsOf(id).getFirst()).id();
    }

    private static List<ComponentState> nodeStates(List<ComponentCard> shown) {
        return card(shown, K3S).nodes().stream().map(NodeRow::state).toList();
    }

    private static ComponentCard card(List<ComponentCard> shown, ComponentId id) {
        return shown.stream().filter(card -> card.id().equals(id)).findFirst().orElseThrow();
    }
}
