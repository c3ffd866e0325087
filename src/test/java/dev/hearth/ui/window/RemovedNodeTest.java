// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.run.Event;
import dev.hearth.practice.LeapClock;
import dev.hearth.text.Texts;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.WindowThread;
import dev.hearth.ui.page.cluster.AftercareViewModel;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.run.RunViewModel;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that has left its cluster is not joined again by a window that still has it in its plan. */
class RemovedNodeTest {
    private final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    private final WindowThread window = new WindowThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(bench::check, ClusterDraft.empty());
    private final Autosave autosave =
            new Autosave(bench.clusters(), draft, window, (wait, task) -> () -> {}, problem -> {});
    private final PageContext context =
            new PageContext(bench, draft, Texts.in(Locale.ENGLISH), window, background, bench.clock());
    private final ClusterViewModel cluster = new ClusterViewModel(context, (wait, task) -> () -> {}, () -> 0.5);
    private final AftercareViewModel aftercare = new AftercareViewModel(context, cluster);
    private final RunViewModel run = new RunViewModel(bench, draft, Texts.in(Locale.ENGLISH), bench.clock(), window);
    private final BlockingQueue<Boolean> ends = new LinkedBlockingQueue<>();

    /** It stands, and its page is open. */
    private ClusterSpec stands() throws Exception {
        ClusterDraft first =
                bench.firstDraft().withPlatform(ClusterDraft.Platform.empty().withScope("control-plane"));
        ClusterDraft.Node fourth = new ClusterDraft.Node("node4", "192.168.5.14", "", "", "", ClusterDraft.Ssh.empty());
        ClusterDraft plan = first.withNodes(
                Stream.concat(first.nodes().stream(), Stream.of(fourth)).toList());
        ClusterSpec spec = bench.check(plan).spec();
        for (NodeSpec node : spec.nodes()) {
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
        bench.clusters().create(plan);
        assertEquals(
                Event.Outcome.READY,
                bench.start(bench.prepare(spec), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
        aftercare.onStart(prepared -> {
            draft.preparedProperty().set(Optional.of(prepared));
            cluster.left();
            run.entered();
        });
        run.onErrand(
                (prepared, well) -> {
                    aftercare.ended();
                    ends.add(well);
                },
                way -> {});
        window.run(() -> autosave.open(plan, Optional.of(plan)));
        window.execute(cluster::entered);
        window.await(
                "it was looked at", () -> cluster.lookedAtProperty().getValue().isPresent());
        return spec;
    }

    @AfterEach
    void end() {
        window.run(cluster::left);
        bench.close();
        window.close();
        background.shutdown();
    }

    private void followed() throws Exception {
        window.await(
                "the window has the plan that is stored",
                () -> names(draft.get()).equals(List.of("node1", "node2", "node4")));
        autosave.flush();
        assertEquals(
                List.of("node1", "node2", "node4"),
                names(bench.clusters().load(draft.get().name())));
    }

    private static List<String> names(ClusterDraft some) {
        return some.nodes().stream().map(ClusterDraft.Node::name).toList();
    }

    @Test
    void whenATerminalRemovedItTheWindowFollowsAndRunsNoOlderPlan() throws Exception {
        ClusterSpec spec = stands();
        Prepared older = bench.operations().repair(spec);
        window.run(() -> {
            draft.preparedProperty().set(Optional.of(older));
            run.foresee(older);
        });
        Prepared removal =
                bench.operations().remove(spec, spec.nodes().get(2), new Concessions(true, false), Optional.empty());
        assertEquals(
                Event.Outcome.READY,
                bench.start(removal, Event.Mode.APPLY, entry -> {}, line -> {}).await());
        window.run(() -> {
            run.entered();
            assertFalse(run.atWork());
            run.retry();
            assertFalse(run.atWork());
        });
        followed();
    }

    @Test
    void whenItsRemovalFailedAfterItHadLeftTheWindowFollowsToo() throws Exception {
        stands();
        bench.homelab().power("node4", false);
        window.run(() -> aftercare.answer(Errand.REMOVAL, "node3", "node3", true));
        assertFalse(ends.take());
        followed();
    }
}
