// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Severity;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.RunState;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.ChangeFilter;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What Review counts and holds back, as plain values: no toolkit, no thread. */
class ReviewViewModelTest {
    private final FakeWorkbench bench = new FakeWorkbench();
    private final DraftModel draft = new DraftModel(bench::check, ClusterDraft.empty());
    private final ReviewViewModel review = new ReviewViewModel(
            new PageContext(bench, draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run, () -> Samples.NOW));

    @Test
    void aMachineThatMayRestartHoldsTheBuildBeforeItWasLookedAt() {
        List<Runnable> background = new ArrayList<>();
        ReviewViewModel slow = new ReviewViewModel(new PageContext(
                bench, draft, Texts.in(Locale.ENGLISH), Runnable::run, background::add, () -> Samples.NOW));
        draft.set(Samples.draft().withDecisions(new Decisions(Set.of(), Set.of("node2/os.cgroup", "node3/time.sync"))));
        slow.entered();
        assertEquals(ReviewViewModel.Phase.LOOKING, slow.stateProperty().get().phase());
        assertEquals(
                List.of("node2"),
                slow.problems().getValue().stream()
                        .filter(problem -> problem.code() == ProblemCode.RESTART_UNCONFIRMED)
                        .map(problem -> problem.args().get("nodes"))
                        .toList());
        while (!background.isEmpty()) {
            background.removeFirst().run();
        }
        assertEquals(List.of(), slow.restarts(), "it was right already");
    }

    @Test
    void whatHoldsTheBuildStandsAboveWhatWarns() {
        bench.planProblem =
                Optional.of(Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        draft.set(Samples.draft().withNodes(Samples.draft().nodes().subList(0, 2)));
        review.entered();
        List<Severity> weights =
                review.problems().getValue().stream().map(Problem::severity).toList();
        assertEquals(weights.stream().sorted().toList(), weights);
        assertEquals(Set.of(Severity.BLOCKING, Severity.SHOULD_FIX), Set.copyOf(weights));
    }

    @Test
    void changesAreCountedUntilTheyAreMadeOrAnotherClusterIsOpened() {
        for (Runnable over : List.<Runnable>of(
                () -> draft.ranProperty().set(Optional.of(RunState.of(Plan.of(List.of(), true)))),
                () -> draft.open(Samples.draft().withName("lab")))) {
            draft.set(Samples.draft());
            review.entered();
            assertFalse(review.summary().getValue().isEmpty());
            review.filterProperty().set(new ChangeFilter("node3", "", ""));
            over.run();
            assertEquals("", review.summary().getValue());
            assertTrue(review.filterProperty().get().isAll(), "the next plan may know no such node");
        }
    }

    @Test
    void aFilterEndsWithTheNodeThatItIsFor() {
        draft.set(Samples.draft());
        review.entered();
        review.filterProperty().set(new ChangeFilter("node3", "k3s", "up"));
        review.left();
        draft.edit(some -> some.without("node3"));
        review.entered();
        assertEquals(new ChangeFilter("", "k3s", "up"), review.filterProperty().get());
    }

    @Test
    void whatWasBegunGoesOnAlsoWhileTheNodesAreLookedAtAgain() {
        List<Runnable> background = new ArrayList<>();
        ReviewViewModel slow = new ReviewViewModel(new PageContext(
                bench, draft, Texts.in(Locale.ENGLISH), Runnable::run, background::add, () -> Samples.NOW));
        draft.set(Samples.draft());
        bench.past.put("home", Samples.cutOff(Samples.NOW));
        slow.entered();
        while (!background.isEmpty()) {
            background.removeFirst().run();
        }
        assertTrue(slow.primaryText().getValue().startsWith("C_ontinue"), slow.primaryText()::getValue);
        slow.look();
        assertEquals("C_ontinue", slow.primaryText().getValue());
        draft.open(Samples.draft().withName("lab"));
        assertTrue(slow.primaryText().getValue().startsWith("B_uild"), slow.primaryText()::getValue);
    }
}
