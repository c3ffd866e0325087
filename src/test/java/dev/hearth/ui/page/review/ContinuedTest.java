// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Preflight;
import dev.hearth.practice.LeapClock;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Running;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A bootstrap that was cut off: what is left of it, found by looking at the nodes. */
class ContinuedTest {
    private final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    private final ClusterDraft first =
            bench.firstDraft().withPlatform(bench.firstDraft().platform().withScope("control-plane"));
    private final DraftModel draft = new DraftModel(bench::check, first);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void whatIsLeftIsCounted() throws Exception {
        assertEquals(
                "Build cluster on 3 nodes", looked().primaryText().getValue().replace("_", ""));
        cutOff();
        String left = looked().primaryText().getValue().replace("_", "");
        assertTrue(left.matches("Continue: [0-9]+ changes left"), left);
        finish();
        assertEquals("Continue", looked().primaryText().getValue().replace("_", ""), "nothing is left");
    }

    @Test
    void onlyAMachineThatIsNewToItIsChecked() throws Exception {
        pin();
        List<Preflight.Finding> open =
                bench.preflight().inspect(draft.spec().orElseThrow()).open(Decisions.NONE);
        assertTrue(unchecked());
        cutOff();
        assertFalse(unchecked(), "two of the machines have no k3s yet, and are those that were checked");
        assertEquals(
                open,
                bench.preflight().inspect(draft.spec().orElseThrow()).open(Decisions.NONE),
                "whoever checks them all the same finds nothing else");
        replace();
        assertTrue(unchecked(), "another machine has its name");
        draft.set(first);
        finish();
        assertFalse(unchecked());
        replace();
        assertTrue(unchecked());
    }

    /** The last machine by one that is not in the cluster. */
    private void replace() throws Exception {
        List<Node> nodes = new ArrayList<>(first.nodes());
        Node last = nodes.removeLast();
        nodes.add(new Node(last.name(), "192.168.5.14", "", last.role(), last.networkInterface(), last.ssh()));
        draft.set(first.withNodes(nodes));
        pin();
    }

    private void pin() throws Exception {
        for (var node : draft.spec().orElseThrow().nodes()) {
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
    }

    private void cutOff() throws Exception {
        pin();
        CompletableFuture<Running> handle = new CompletableFuture<>();
        handle.complete(bench.start(
                bench.prepare(draft.spec().orElseThrow()),
                Event.Mode.APPLY,
                entry -> {
                    if (entry.event() instanceof Event.StepDone done
                            && done.step().value().equals("cluster/start-server")) {
                        handle.thenAccept(run -> run.cancel(Event.Cancel.NOW));
                    }
                },
                line -> {}));
        assertEquals(Event.Outcome.CANCELLED, handle.join().await());
    }

    private void finish() throws Exception {
        assertEquals(
                Event.Outcome.READY,
                bench.start(bench.prepare(draft.spec().orElseThrow()), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
    }

    private boolean unchecked() throws Exception {
        return looked().problems().getValue().stream().anyMatch(problem -> problem.code() == ProblemCode.CHECKS_OPEN);
    }

    private ReviewViewModel looked() throws Exception {
        ConcurrentLinkedQueue<Runnable> ui = new ConcurrentLinkedQueue<>();
        ReviewViewModel model = new ReviewViewModel(
                new PageContext(bench, draft, Texts.in(Locale.ENGLISH), ui::add, Runnable::run, bench.clock()));
        model.onChecks(() -> Optional.of(Problem.blocking(ProblemCode.CHECKS_OPEN, Map.of())));
        model.entered();
        while (model.stateProperty().get().phase() != ReviewViewModel.Phase.LOOKED) {
            Runnable next = ui.poll();
            if (next != null) {
                next.run();
            } else {
                Thread.onSpinWait();
            }
        }
        return model;
    }
}
