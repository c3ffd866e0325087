// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.practice.Fault;
import dev.hearth.practice.LeapClock;
import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageContext;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A large plan: the real recipe for four machines with the whole platform, one of which has to restart. */
@ExtendWith(HeadlessToolkit.class)
class ReviewPageTest {
    private final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    private final DraftModel draft = new DraftModel(bench::check, large());
    private ReviewViewModel model;
    private Stage stage;

    @AfterEach
    void close() {
        bench.close();
    }

    private ClusterDraft large() {
        ClusterDraft first = bench.firstDraft();
        return first.withNodes(Stream.concat(
                                first.nodes().stream(),
                                Stream.of(new ClusterDraft.Node(
                                        "node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty())))
                        .toList())
                .withDecisions(new Decisions(Set.of(), Set.of("node2/os.cgroup")))
                .withPlatform(first.platform()
                        .withHighAvailability("yes")
                        .withCertificates(new ClusterDraft.Certificates(
                                "home.example.com",
                                "",
                                "route53",
                                new ClusterDraft.Route53("AKIAIOSFODNN7EXAMPLE", "", ""),
                                ClusterDraft.Rfc2136.empty())));
    }

    @Test
    void aLargePlanIsFoldedAndSearched() throws Exception {
        bench.homelab().set(Fault.NO_MEMORY_CGROUP, true);
        bench.secrets().put(SecretRef.dnsCredential(), Secret.of("practice-credential"));
        for (NodeSpec node :
                Objects.requireNonNull(draft.checkedProperty().get().spec()).nodes()) {
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
        stage = Ui.get(() -> {
            PageContext context = new PageContext(
                    bench,
                    draft,
                    Texts.in(Locale.ENGLISH),
                    UiThread.executor(),
                    task -> Thread.ofVirtual().start(task),
                    () -> Samples.NOW);
            model = new ReviewViewModel(context);
            ReviewPage page = new ReviewPage(
                    model, new ExportViewModel(context), context.texts(), context.clock(), new FakeDesktop());
            Stage shown = Screenshots.show(Theme.LIGHT, new StackPane(page.view()), 1048, 684);
            shown.getScene().getRoot().getStyleClass().add("h-page");
            model.entered();
            return shown;
        });
        Ui.await(
                "all is known",
                () -> model.suppliesProperty().getValue().answer().isPresent());
        Screenshots.settle(stage);

        assertTrue(Ui.get(
                () -> node("#changes-node1").lookupAll(".h-change-row").stream().allMatch(Node::isVisible)));
        assertFalse(Ui.get(() -> seen("#changes-node2 .h-change-row")), "the others begin folded");
        assertTrue(Ui.get(() -> seen("#restarts-node2")), "that a machine restarts is never folded");
        assertFalse(Ui.get(() -> seen("#restarts-node1")));
        assertEquals(
                List.of(ProblemCode.RESTART_UNCONFIRMED),
                Ui.get(() -> model.problems().getValue().stream()
                        .filter(Problem::blocks)
                        .map(Problem::code)
                        .toList()));
        Ui.run(() -> ((ButtonBase) node("#restart-node2")).fire());
        assertEquals(
                List.of(),
                Ui.get(() -> model.problems().getValue().stream()
                        .filter(Problem::blocks)
                        .toList()));
        Ui.run(() -> ((ButtonBase) node("#fold-node4")).fire());
        assertTrue(Ui.get(() -> seen("#changes-node4 .h-change-row")));

        int all = Ui.get(() -> model.stateProperty().get().dry().count());
        Ui.run(() -> ((TextField) node("#changes-search")).setText("restart NODE2"));
        Screenshots.settle(stage);
        assertEquals(
                "1 of the plan's " + all + " changes shown",
                Ui.get(() -> ((Labeled) node("#changes-counted")).getText()));
        assertTrue(Ui.get(() -> seen("#changes-node2 .h-change-row")), "what was looked for is not folded");
        Ui.run(() -> ((TextField) node("#changes-search")).setText("no such thing"));
        Screenshots.settle(stage);
        assertEquals(
                1,
                Ui.get(() ->
                        ((Parent) node("#changes")).getChildrenUnmodifiable().size()),
                "it is said that there is none");
        Ui.run(() -> node("#changes-search")
                .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false)));
        assertEquals(
                all,
                Ui.get(() -> model.shown().values().stream()
                        .flatMap(some -> some.values().stream())
                        .mapToInt(List::size)
                        .sum()));

        Ui.run(() ->
                Stream.of("#review-files-more", "#review-time-more").forEach(id -> ((ButtonBase) node(id)).fire()));
        Screenshots.settle(stage);
        assertTrue(
                Ui.get(() -> model.suppliesProperty()
                                .getValue()
                                .answer()
                                .orElseThrow()
                                .pulled())
                        > 0,
                "what the nodes pull is counted, too");
        assertEquals(
                List.of(), Ui.get(() -> Accessible.nameless(stage.getScene().getRoot())));
    }

    private Node node(String selector) {
        return Objects.requireNonNull(stage.getScene().lookup(selector), selector);
    }

    private boolean seen(String selector) {
        Node node = node(selector);
        for (Node at = node; at != null; at = at.getParent()) {
            if (!at.isVisible()) {
                return false;
            }
        }
        return true;
    }
}
