// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.platform.ReplicaIncrease.Target;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.window.ViewModelFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaSuggestionsViewModelTest {
    private static final ReplicaIncrease POSTGRES = new ReplicaIncrease(
            Target.POSTGRES,
            List.of(new ReplicaIncrease.LineEdit("apps/blog/db.yaml", 5, "  instances: 2", "  instances: 3")));
    private static final ReplicaIncrease VOLUMES = new ReplicaIncrease(Target.VOLUMES, List.of());

    private static final ReplicaIncrease ARGOCD = new ReplicaIncrease(Target.ARGOCD, List.of());

    private static ReplicaSuggestionsViewModel openGrownCluster(FakeMonitoredCluster fake) {
        fake.replicaSuggestions = List.of(POSTGRES, VOLUMES, ARGOCD);
        fake.journal = List.of(new JournalEntry(
                1,
                fake.now,
                new RunEvent.RunStarted(
                        "",
                        RunEvent.Mode.APPLY,
                        Stream.of("node1/connect", "node2/connect", "cluster/vip", "cluster/verify")
                                .map(StepId::of)
                                .toList())));
        return open(fake);
    }

    private static ReplicaSuggestionsViewModel open(FakeMonitoredCluster fake) {
        ClusterViewModel cluster = fake.createViewModel(0.5);
        ReplicaSuggestionsViewModel model =
                new ViewModelFactory(fake.adapters()).replicaSuggestions(fake.context(), cluster);
        cluster.onEnter();
        fake.completeDryRun(Map.of());
        return model;
    }

    @Test
    void removesSuggestionAfterPushOrDecline() {
        FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
        ReplicaSuggestionsViewModel model = openGrownCluster(fake);
        assertEquals(
                List.of(POSTGRES, VOLUMES, ARGOCD),
                model.stateProperty().getValue().suggestions());
        assertEquals(List.of(), fake.calls, "loading the suggestions changes nothing");
        model.push(POSTGRES);
        assertEquals(Optional.of("abc1234"), model.stateProperty().getValue().pushed());
        model.decline(VOLUMES);
        assertEquals(List.of("pushReplicaIncrease postgres", "declineReplicaIncrease volumes"), fake.calls);
        assertEquals(List.of(ARGOCD), model.stateProperty().getValue().suggestions());
    }

    @Test
    void argoCdSuggestionEditsPlanInsteadOfPushing() {
        FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
        ReplicaSuggestionsViewModel model = openGrownCluster(fake);
        List<String> shown = new ArrayList<>();
        model.onPlanChanged(() -> shown.add(fake.draft.get().platform().highAvailability()));
        model.push(ARGOCD);
        assertEquals(List.of("yes"), shown);
        assertEquals(List.of(), fake.calls, "nothing is pushed, because a run applies the change");
        assertEquals(
                List.of(POSTGRES, VOLUMES), model.stateProperty().getValue().suggestions());
    }

    @Test
    void omitsArgoCdSuggestionIfBuiltWithThreeNodes() {
        FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
        fake.replicaSuggestions = List.of(POSTGRES, ARGOCD);
        fake.journal = List.of(new JournalEntry(
                1,
                fake.now,
                new RunEvent.RunStarted(
                        "",
                        RunEvent.Mode.APPLY,
                        Stream.of("node1/connect", "node2/connect", "node3/connect", "cluster/vip", "cluster/verify")
                                .map(StepId::of)
                                .toList())));
        assertEquals(List.of(POSTGRES), open(fake).stateProperty().getValue().suggestions());
    }

    @Test
    void keepsSuggestionAndShowsErrorWhenPushFails() {
        FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
        ReplicaSuggestionsViewModel model = openGrownCluster(fake);
        fake.failure = Optional.of(Problem.blocking(ProblemCode.GIT_READ_ONLY, Map.of()));
        model.push(POSTGRES);
        assertEquals(fake.failure, model.stateProperty().getValue().problem());
        assertEquals(
                List.of(POSTGRES, VOLUMES, ARGOCD),
                model.stateProperty().getValue().suggestions());
    }

    @Test
    void suggestsNothingForTwoNodes() {
        assertEquals(
                List.of(),
                openGrownCluster(new FakeMonitoredCluster(2))
                        .stateProperty()
                        .getValue()
                        .suggestions());
    }
}
