// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Event;
import dev.hearth.practice.Fault;
import dev.hearth.practice.LeapClock;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.WindowThread;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The repository is out of reach, and a node joins all the same: with the real recipe on practice machines. */
@Timeout(180)
class GrowthWithoutGitTest {
    private final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    private final WindowThread window = new WindowThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(
            bench::check,
            bench.firstDraft()
                    .withPlatform(bench.firstDraft()
                            .platform()
                            .withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", ""))));
    private final PageContext context =
            new PageContext(bench, draft, Texts.in(Locale.ENGLISH), window, background, bench.clock());
    private final List<Prepared> started = new ArrayList<>();

    @AfterEach
    void end() {
        bench.close();
        window.close();
        background.shutdown();
    }

    private Event.Outcome run(Prepared prepared) throws Exception {
        return bench.start(prepared, Event.Mode.APPLY, entry -> {}, line -> {}).await();
    }

    @Test
    void theNodeJoinsAndARepairDoesTheRest() throws Exception {
        for (NodeSpec node : draft.spec().orElseThrow().nodes()) {
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
        assertEquals(Event.Outcome.READY, run(bench.prepare(draft.spec().orElseThrow())));
        bench.homelab().set(Fault.GIT_HOST_KEY_CHANGED, true);
        NodesViewModel main = window.get(() -> new NodesViewModel(context));
        GrowthViewModel growth = window.get(() -> new GrowthViewModel(context, main, main::field));
        growth.onStart(started::add);
        window.run(() -> growth.nodes().field("nodes.role").textProperty().set("agent"));
        window.run(growth::next);
        window.await("the checks are over", () -> {
            growth.nodes()
                    .keys()
                    .questionProperty()
                    .get()
                    .ifPresent(question -> question.answer().accept(true));
            return growth.nodes().preflight().current();
        });
        window.run(() ->
                growth.nodes().preflight().accept(growth.nodes().preflight().open(), true));
        window.run(growth::next);
        window.await(
                "it was looked what changes",
                () -> growth.lookedProperty().getValue().isPresent());
        assertEquals(List.of(), window.get(() -> growth.problemsProperty().getValue()));
        assertEquals(
                List.of(ProblemCode.GIT_HOST_KEY_CHANGED),
                growth.postponed().problems().stream().map(Problem::code).toList());
        window.run(growth::next);
        assertEquals(Optional.empty(), started.getFirst().plan().ordinal(PlatformIds.REPOSITORY));
        assertTrue(
                started.getFirst().plan().ordinal(PlatformIds.RECOVERY_KIT).isPresent(),
                "the kit holds the plan with the node");
        assertEquals(Event.Outcome.READY, run(started.getFirst()));
        bench.homelab().set(Fault.GIT_HOST_KEY_CHANGED, false);
        assertEquals(
                Event.Outcome.READY, run(bench.operations().repair(draft.spec().orElseThrow())));
    }
}
