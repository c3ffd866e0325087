// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.javafx.text.GlyphLayoutManager;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.i18n.Texts;
import dev.hearth.support.memory.InMemoryPreferencesStore;
import dev.hearth.ui.page.cluster.ClusterViewModel;
import dev.hearth.ui.page.review.ReviewViewModel;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HardcodedTextCheck;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.NodeOrientation;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks properties that every page must have, using an existing cluster. */
@ExtendWith(HeadlessToolkit.class)
class EveryPageIT {
    /**
     * Text that is the same in every language: key names, and the names of the Practice homelab and its machines'
     * vendor, components, objects, files and steps.
     */
    private static final Pattern UNTRANSLATED = Pattern.compile(
            "(?i)ctrl|shift|traefik-dashboard-password|\\w+://\\S+|~?/[\\w./-]+|[\\w-]+(\\.[\\w-]+)+|\\w+/[\\w./-]+|practice|home(lab)?\\b|node\\d|(argo-cd|cert-manager|metallb|sealed-secrets|traefik) v?[\\d.]+ \\w+|(?-i:[A-Z]\\w+ [a-z][\\w-]*/\\S+|([A-Z][a-z]+){2,} \\S+|(Secret|Namespace) \\S+)|Raspberry Pi|Ready|VIP|TXT");

    private final List<String> accessibilityViolations = new ArrayList<>();
    private final List<String> hardcodedTexts = new ArrayList<>();
    private final List<String> layoutViolations = new ArrayList<>();
    private int controls;

    @Test
    void everyPageIsLocalizedAccessibleAndSupportsRightToLeft() throws Exception {
        // JavaFX shares one glyph layout between the FX thread and the thread that renders the maps, and releases it
        // before its memory is freed (PangoGlyphLayout.dispose). With right-to-left text this crashes the JVM. Holding
        // the shared instance makes each thread create its own.
        Fx.run(GlyphLayoutManager::getInstance);
        try (AppFixture app = new AppFixture(
                new InstrumentedAdapters(),
                new InMemoryPreferencesStore(),
                Texts.forLocale(Locale.ENGLISH).withTransform(HardcodedTextCheck::pseudoLocalize))) {
            app.startPractice();
            WizardSession session = app.window().session();
            // Use the shortest plan that still puts every kind of content on the pages.
            Fx.run(() -> session.draft()
                    .edit(draft -> draft.withPlatform(draft.platform().withScope("control-plane"))));
            PreparedPlan prepared = app.plan();
            Fx.run(() -> session.startRun(prepared));
            Fx.await(
                    "the build has finished",
                    () -> session.draft().lastRunProperty().get().isPresent());
            // Add the content that only the full platform has.
            Fx.run(() -> session.draft()
                    .edit(draft -> draft.withPlatform(draft.platform().withScope("platform"))));
            for (PageId page : PageId.values()) {
                Fx.run(() -> session.wizard().navigateTo(page));
                Fx.await(page + " has loaded its content", () -> isLoaded(page, session));
                Screenshots.settle(app.stage());
                Fx.run(() -> checkTextsAndAccessibility(page, app.scene().getRoot()));
                Fx.run(() -> checkLayoutSettles(page, app.scene().getRoot()));
                for (NodeOrientation direction :
                        List.of(NodeOrientation.RIGHT_TO_LEFT, NodeOrientation.LEFT_TO_RIGHT)) {
                    Fx.run(() -> app.scene().getRoot().setNodeOrientation(direction));
                    Screenshots.settle(app.stage());
                    Fx.run(() -> checkOrientation(page, direction, app.scene()));
                }
            }
        }
        assertEquals(List.of(), hardcodedTexts);
        assertEquals(List.of(), accessibilityViolations);
        assertEquals(List.of(), layoutViolations);
        assertTrue(controls > 0, "no controls were checked");
    }

    /** Returns whether the page's background work has ended, so that every test run checks the same content. */
    private static boolean isLoaded(PageId page, WizardSession session) {
        Parent root = session.view();
        return switch (page) {
            case NODES ->
                root.lookup("#machine-192-168-5-14") != null
                        && session.nodes().preflight().isResultCurrent();
            case REVIEW -> session.review().stateProperty().get().phase() == ReviewViewModel.Phase.FINISHED;
            case CLUSTER ->
                session.wizard().currentPage() instanceof ClusterViewModel cluster
                        && cluster.refreshedAtProperty().getValue().isPresent();
            default -> true;
        };
    }

    private void checkTextsAndAccessibility(PageId page, Parent root) {
        HardcodedTextCheck.findHardcoded(root, UNTRANSLATED).forEach(text -> hardcodedTexts.add(page + " " + text));
        AccessibilityCheck.findViolations(root).forEach(name -> accessibilityViolations.add(page + " " + name));
        controls += AccessibilityCheck.countControls(root);
    }

    /**
     * A node whose layout requests another layout is laid out sixty times a second for as long as it is in the window.
     */
    private void checkLayoutSettles(PageId page, Parent root) {
        for (int i = 0; i < 5; i++) {
            root.layout();
        }
        // A cell that was filled during a layout waits for the next one without notifying its ancestors.
        needingLayout(root).toList().forEach(Parent::requestLayout);
        root.layout();
        needingLayout(root).forEach(node -> layoutViolations.add(page + " keeps requesting layout: " + node));
    }

    /**
     * Returns the nodes that need layout, except for a table's spare empty cells, which are not laid out until they
     * have content.
     */
    private static Stream<Parent> needingLayout(Parent node) {
        if (node instanceof IndexedCell<?> cell && cell.isEmpty()) {
            return Stream.empty();
        }
        Stream<Parent> inside = node.getChildrenUnmodifiable().stream()
                .filter(Node::isVisible)
                .filter(Parent.class::isInstance)
                .map(Parent.class::cast)
                .flatMap(EveryPageIT::needingLayout);
        return node.isNeedsLayout() ? Stream.concat(Stream.of(node), inside) : inside;
    }

    /**
     * Checks that right-to-left mirrors everything, including arrows, except the map, the graph, addresses, paths,
     * commands and the log.
     */
    private void checkOrientation(PageId page, NodeOrientation direction, Scene scene) {
        Node brand = scene.lookup(".h-brand");
        boolean mirrored = brand.localToScene(brand.getLayoutBounds()).getMinX() > scene.getWidth() / 2;
        if (mirrored != (direction == NodeOrientation.RIGHT_TO_LEFT)) {
            layoutViolations.add(page + " header " + direction);
        }
        if (((Labeled) scene.lookup("#open-all-clusters")).getGraphic().getScaleX() != (mirrored ? -1 : 1)) {
            layoutViolations.add(page + " arrow " + direction);
        }
        for (String selector : List.of("#subnet-map", "#component-graph", ".h-mono", "#run-log")) {
            scene.getRoot().lookupAll(selector).stream()
                    .filter(node -> node.getEffectiveNodeOrientation() != NodeOrientation.LEFT_TO_RIGHT)
                    .forEach(node -> layoutViolations.add(page + " " + selector + " " + node));
        }
        buttonsOutsideWindow(scene.getRoot(), scene.getWidth())
                .forEach(button -> layoutViolations.add(page + " " + button));
    }

    /** Returns the buttons beyond the sides of the window. */
    private static List<String> buttonsOutsideWindow(Parent parent, double width) {
        List<String> found = new ArrayList<>();
        for (Node node : parent.getChildrenUnmodifiable()) {
            Bounds bounds = node.localToScene(node.getLayoutBounds());
            if (node instanceof ButtonBase && node.isVisible() && (bounds.getMinX() < 0 || bounds.getMaxX() > width)) {
                found.add(node.getId() + " " + bounds);
            } else if (node instanceof Parent inner && node.isVisible()) {
                found.addAll(buttonsOutsideWindow(inner, width));
            }
        }
        return found;
    }
}
