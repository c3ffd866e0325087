// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.platform.MoreCopies.What;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CopiesViewModelTest {
    private static final MoreCopies POSTGRES = new MoreCopies(
            What.POSTGRES, List.of(new MoreCopies.Line("apps/blog/db.yaml", 5, "  instances: 2", "  instances: 3")));
    private static final MoreCopies VOLUMES = new MoreCopies(What.VOLUMES, List.of());

    private static final MoreCopies ARGOCD = new MoreCopies(What.ARGOCD, List.of());

    private static CopiesViewModel of(Played played) {
        played.copies = List.of(POSTGRES, VOLUMES, ARGOCD);
        played.past = List.of(new Entry(
                1,
                played.now,
                new Event.RunStarted(
                        "",
                        Event.Mode.APPLY,
                        Stream.of("node1/connect", "node2/connect", "cluster/vip", "cluster/verify")
                                .map(StepId::of)
                                .toList())));
        return entered(played);
    }

    private static CopiesViewModel entered(Played played) {
        ClusterViewModel cluster = played.page(0.5);
        CopiesViewModel copies = new CopiesViewModel(played.context(), cluster);
        cluster.entered();
        played.finds(Map.of());
        return copies;
    }

    @Test
    void eachIsPushedOrDeclinedAndGone() {
        Played played = new Played(3);
        CopiesViewModel copies = of(played);
        assertEquals(
                List.of(POSTGRES, VOLUMES, ARGOCD),
                copies.stateProperty().getValue().offers());
        assertEquals(List.of(), played.done, "looking changes nothing");
        copies.push(POSTGRES);
        assertEquals(Optional.of("abc1234"), copies.stateProperty().getValue().pushed());
        copies.decline(VOLUMES);
        assertEquals(List.of("pushCopies postgres", "declineCopies volumes"), played.done);
        assertEquals(List.of(ARGOCD), copies.stateProperty().getValue().offers());
    }

    @Test
    void whatFollowsThePlanIsAskedForThereAndShownBeforeItIsDone() {
        Played played = new Played(3);
        CopiesViewModel copies = of(played);
        List<String> shown = new ArrayList<>();
        copies.onPlanned(() -> shown.add(played.draft.get().platform().highAvailability()));
        copies.push(ARGOCD);
        assertEquals(List.of("yes"), shown);
        assertEquals(List.of(), played.done, "the run does it");
        assertEquals(
                List.of(POSTGRES, VOLUMES), copies.stateProperty().getValue().offers());
    }

    @Test
    void whoBeganWithThreeNodesWasAskedThen() {
        Played played = new Played(3);
        played.copies = List.of(POSTGRES, ARGOCD);
        played.past = List.of(new Entry(
                1,
                played.now,
                new Event.RunStarted(
                        "",
                        Event.Mode.APPLY,
                        Stream.of("node1/connect", "node2/connect", "node3/connect", "cluster/vip", "cluster/verify")
                                .map(StepId::of)
                                .toList())));
        assertEquals(
                List.of(POSTGRES), entered(played).stateProperty().getValue().offers());
    }

    @Test
    void whatCouldNotBePushedStaysWithItsReason() {
        Played played = new Played(3);
        CopiesViewModel copies = of(played);
        played.noPlan = Optional.of(Problem.blocking(ProblemCode.GIT_READ_ONLY, Map.of()));
        copies.push(POSTGRES);
        assertEquals(played.noPlan, copies.stateProperty().getValue().problem());
        assertEquals(
                List.of(POSTGRES, VOLUMES, ARGOCD),
                copies.stateProperty().getValue().offers());
    }

    @Test
    void twoServersAreNotAskedAbout() {
        assertEquals(List.of(), of(new Played(2)).stateProperty().getValue().offers());
    }
}
