// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.i18n.Texts;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.window.ViewModelFactory;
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
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Uses a large real plan: four machines with the full platform, one of which must reboot. */
@ExtendWith(HeadlessToolkit.class)
class ReviewPageIT {
    private final PracticeAdapters adapters = PracticeAdapters.create(new FastForwardClock());
    private final DraftModel draft = new DraftModel(ClusterDraftValidator::validate, largeDraft());
    private ReviewViewModel model;
    private Stage stage;

    @AfterEach
    void close() {
        adapters.close();
    }

    private ClusterDraft largeDraft() {
        ClusterDraft first = adapters.initialDraft();
        return first.withNodes(Stream.concat(
                                first.nodes().stream(),
                                Stream.of(new ClusterDraft.Node(
                                        "node4", "192.168.5.14", "", "agent", "", ClusterDraft.Ssh.empty())))
                        .toList())
                .withDecisions(new PreflightDecisions(Set.of(), Set.of("node2/os.cgroup")))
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
    void collapsesAndFiltersLargePlan() throws Exception {
        adapters.homelab().setFault(SimulatedFault.NO_MEMORY_CGROUP, true);
        adapters.secrets().put(SecretRef.dnsCredential(), Secret.of("practice-credential"));
        for (NodeSpec node :
                Objects.requireNonNull(draft.validationProperty().get().spec()).nodes()) {
            adapters.hosts().pin(node.access(), adapters.hosts().fetchHostKey(node.access()));
        }
        stage = Fx.get(() -> {
            PageContext context = new PageContext(
                    draft,
                    Texts.forLocale(Locale.ENGLISH),
                    UiThread.executor(),
                    task -> Thread.ofVirtual().start(task),
                    () -> UiSamples.NOW);
            model = new ViewModelFactory(adapters).review(context);
            ReviewPage page = new ReviewPage(
                    model,
                    new ViewModelFactory(adapters).export(context),
                    context.texts(),
                    context.clock(),
                    new FakeDesktopIntegration());
            Stage shown = Screenshots.show(Theme.LIGHT, new StackPane(page.view()), 1048, 684);
            shown.getScene().getRoot().getStyleClass().add("h-page");
            model.onEnter();
            return shown;
        });
        Fx.await(
                "the review is complete",
                () -> model.downloadsProperty().getValue().value().isPresent());
        Screenshots.settle(stage);

        assertTrue(Fx.get(
                () -> node("#changes-node1").lookupAll(".h-change-row").stream().allMatch(Node::isVisible)));
        assertFalse(Fx.get(() -> isShown("#changes-node2 .h-change-row")), "the other sections start collapsed");
        assertTrue(Fx.get(() -> isShown("#restarts-node2")), "a reboot is never collapsed");
        assertFalse(Fx.get(() -> isShown("#restarts-node1")));
        assertEquals(
                List.of(ProblemCode.RESTART_UNCONFIRMED),
                Fx.get(() -> model.problems().getValue().stream()
                        .filter(Problem::isBlocking)
                        .map(Problem::code)
                        .toList()));
        Fx.run(() -> ((ButtonBase) node("#restart-node2")).fire());
        assertEquals(
                List.of(),
                Fx.get(() -> model.problems().getValue().stream()
                        .filter(Problem::isBlocking)
                        .toList()));
        assertEquals("192.168.5.200", text("#review-vip"));
        assertEquals("node4\u00a0(192.168.5.14)", text("#review-agents"));
        assertShowsChangesAndStepsOfSelection();
        Fx.run(() -> ((ButtonBase) node("#toggle-node4")).fire());
        assertTrue(Fx.get(() -> isShown("#changes-node4 .h-change-row")));

        int changeCount = Fx.get(() -> model.stateProperty().get().dryRun().count());
        Fx.run(() -> ((TextField) node("#changes-search")).setText("restart NODE2"));
        Screenshots.settle(stage);
        assertEquals(
                "Showing 1 of " + changeCount + " changes",
                Fx.get(() -> ((Labeled) node("#changes-counted")).getText()));
        assertTrue(Fx.get(() -> isShown("#changes-node2 .h-change-row")), "search results are expanded");
        Fx.run(() -> ((TextField) node("#changes-search")).setText("no such thing"));
        Screenshots.settle(stage);
        assertEquals(
                1,
                Fx.get(() ->
                        ((Parent) node("#changes")).getChildrenUnmodifiable().size()),
                "only the no-results message is shown");
        KeyboardDriver.pressChordOn(Fx.get(() -> node("#changes-search")), KeyCode.ESCAPE);
        assertEquals(
                changeCount,
                Fx.get(() -> model.filteredChanges().values().stream()
                        .flatMap(value -> value.values().stream())
                        .mapToInt(List::size)
                        .sum()));

        Fx.run(() ->
                Stream.of("#review-files-more", "#review-time-more").forEach(id -> ((ButtonBase) node(id)).fire()));
        Screenshots.settle(stage);
        assertTrue(
                Fx.get(() -> model.downloadsProperty()
                                .getValue()
                                .value()
                                .orElseThrow()
                                .totalPullBytes())
                        > 0,
                "image pulls count as downloads");
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(stage.getScene().getRoot())));
    }

    private void assertShowsChangesAndStepsOfSelection() {
        Fx.run(() -> model.selection().selectComponent(ComponentId.METALLB));
        Screenshots.settle(stage);
        assertTrue(Fx.get(() -> node("#component-changes").lookupAll(".h-subject").stream()
                .anyMatch(label -> ((Labeled) label).getText().equals("IPAddressPool metallb-system/traefik"))));

        Fx.run(() -> ((ButtonBase) node("#all-steps")).fire());
        Screenshots.settle(stage);
        assertTrue(Fx.get(() -> isShown("#run-detail")));
        assertTrue(
                text("#run-fact-changes").contains("Create Deployment metallb-system/controller"),
                text("#run-fact-changes"));
        Fx.run(() -> ((ButtonBase) node("#all-steps")).fire());
        Screenshots.settle(stage);
    }

    private String text(String selector) {
        return Fx.get(() -> ((Labeled) node(selector)).getText());
    }

    private Node node(String selector) {
        return Objects.requireNonNull(stage.getScene().lookup(selector), selector);
    }

    private boolean isShown(String selector) {
        Node node = node(selector);
        for (Node ancestor = node; ancestor != null; ancestor = ancestor.getParent()) {
            if (!ancestor.isVisible()) {
                return false;
            }
        }
        return true;
    }
}
