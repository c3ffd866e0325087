// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.javafx.text.GlyphLayoutManager;
import dev.hearth.port.ForgottenPreferences;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.kit.Unbundled;
import dev.hearth.ui.kit.Watchdog;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

/** What holds for every page of the window, looked at with a cluster that stands. */
@ExtendWith(HeadlessToolkit.class)
class EveryPageTest {
    /** Keys, names of the practice homelab, of its parts, objects and steps: the same in every language. */
    private static final Pattern FACTS = Pattern.compile(
            "(?i)ctrl|shift|\\w+://\\S+|~?/[\\w./-]+|[\\w-]+(\\.[\\w-]+)+|\\w+/[\\w./-]+|practice|home(lab)?\\b|node\\d|(argo-cd|cert-manager|metallb|sealed-secrets|traefik) v?[\\d.]+ \\w+|(?-i:[A-Z]\\w+ [a-z][\\w-]*/\\S+|([A-Z][a-z]+){2,} \\S+|(Secret|Namespace) \\S+)|Ready|VIP");

    private static final int TRIES = 8;

    private final List<String> nameless = new ArrayList<>();
    private final List<String> unbundled = new ArrayList<>();
    private final List<String> misplaced = new ArrayList<>();
    private final Map<String, String> slow = new LinkedHashMap<>();
    private int controls;

    @Test
    void everyPageHasItsWordsFromBundlesNamesForEveryControlAndBearsAnotherDirection() throws Exception {
        // JavaFX lends one layouter to the window's thread and to the one that draws the maps, and takes it back before
        // its memory is free
        // (PangoGlyphLayout.dispose): with words from right to left that ends the JVM. Who keeps it makes each of them
        // take its own.
        Ui.run(GlyphLayoutManager::getInstance);
        try (Desk desk = new Desk(
                new FakeWorkbench(),
                new ForgottenPreferences(),
                Texts.in(Locale.ENGLISH).dressed(Unbundled::pseudo))) {
            desk.practise();
            Session session = desk.window().session();
            // The shortest plan, which has all kinds of things on its pages.
            Ui.run(() -> session.draft()
                    .edit(draft -> draft.withPlatform(draft.platform().withScope("control-plane"))));
            Workbench.Prepared prepared = desk.plan();
            Ui.run(() -> session.run(prepared));
            Ui.await(
                    "the cluster is ready",
                    () -> session.draft().ranProperty().get().isPresent());
            // What only the whole platform has on its pages.
            Ui.run(() -> session.draft()
                    .edit(draft -> draft.withPlatform(draft.platform().withScope("platform"))));
            for (PageId page : PageId.values()) {
                Ui.run(() -> session.wizard().lead(page));
                Screenshots.settle(desk.stage());
                Ui.run(() -> look(page, desk.scene().getRoot()));
                Ui.run(() -> rests(page, desk.scene().getRoot()));
                for (NodeOrientation direction :
                        List.of(NodeOrientation.RIGHT_TO_LEFT, NodeOrientation.LEFT_TO_RIGHT)) {
                    Ui.run(() -> desk.scene().getRoot().setNodeOrientation(direction));
                    Screenshots.settle(desk.stage());
                    Ui.run(() -> places(page, direction, desk.scene()));
                }
            }
            watch(desk, session);
        }
        assertEquals(Map.of(), slow);
        assertEquals(List.of(), unbundled);
        assertEquals(List.of(), nameless);
        assertEquals(List.of(), misplaced);
        System.out.println("controls checked for names: " + controls);
    }

    /** Every page was shown once by now: classes are loaded, and pictures made that are made once. */
    private void watch(Desk desk, Session session) {
        long longest = 0;
        for (PageId page : PageId.values()) {
            longest = Math.max(
                    longest,
                    watch(
                            desk.scene(),
                            "to " + page,
                            () -> session.wizard().lead(page),
                            () -> session.wizard().lead(page == PageId.WELCOME ? PageId.DONE : PageId.WELCOME)));
        }
        longest = Math.max(
                longest,
                watch(
                        desk.scene(),
                        "typing",
                        () -> session.draft().edit(draft -> draft.withName("elsewhere")),
                        () -> session.draft().edit(draft -> draft.withName("home"))));
        System.out.println("longest on the window's thread: " + longest + " ms");
    }

    /**
     * Tries again what took too long: whatever else the machine does makes it slower, and never quicker.
     *
     * @param back undoes it
     * @return how long it took at most in the last try, in milliseconds
     */
    private long watch(Scene scene, String step, Runnable work, Runnable back) {
        for (int left = TRIES; ; left--) {
            Ui.run(back);
            Ui.run(() -> frame(scene));
            try (Watchdog watchdog = new Watchdog(Watchdog.MOST_MILLIS, Watchdog.MOST_MILLIS)) {
                watchdog.step(step);
                Ui.run(work);
                Ui.run(() -> frame(scene));
                watchdog.catchUp();
                if (left == 1 || watchdog.found().isEmpty()) {
                    slow.putAll(watchdog.found());
                    return watchdog.longest();
                }
            }
        }
    }

    /** What the toolkit does before it paints one. */
    private static void frame(Scene scene) {
        scene.getRoot().applyCss();
        scene.getRoot().layout();
    }

    private void look(PageId page, Parent root) {
        Unbundled.in(root, FACTS).forEach(text -> unbundled.add(page + " " + text));
        Accessible.nameless(root).forEach(name -> nameless.add(page + " " + name));
        controls += Accessible.count(root);
    }

    /** A part whose layout asks for another one has it sixty times a second, for as long as it is in the window. */
    private void rests(PageId page, Parent root) {
        for (int i = 0; i < 5; i++) {
            root.layout();
        }
        // A cell that was filled within a layout waits for the next one, and nobody above it knows.
        restless(root).toList().forEach(Parent::requestLayout);
        root.layout();
        restless(root).forEach(part -> misplaced.add(page + " never rests: " + part));
    }

    /** But for cells that a table keeps for later: nobody lays them out before they have something. */
    private static Stream<Parent> restless(Parent part) {
        if (part instanceof IndexedCell<?> cell && cell.isEmpty()) {
            return Stream.empty();
        }
        Stream<Parent> inside = part.getChildrenUnmodifiable().stream()
                .filter(Node::isVisible)
                .filter(Parent.class::isInstance)
                .map(Parent.class::cast)
                .flatMap(EveryPageTest::restless);
        return part.isNeedsLayout() ? Stream.concat(Stream.of(part), inside) : inside;
    }

    /**
     * From right to left all is mirrored but map and graph, addresses, paths, commands and the log; and arrows point
     * there.
     */
    private void places(PageId page, NodeOrientation direction, Scene scene) {
        Node steps = scene.lookup("#stepper");
        boolean right = steps.localToScene(steps.getLayoutBounds()).getMinX() > scene.getWidth() / 2;
        if (right != (direction == NodeOrientation.RIGHT_TO_LEFT)) {
            misplaced.add(page + " stepper " + direction);
        }
        if (((Labeled) scene.lookup("#next")).getGraphic().getScaleX() != (right ? -1 : 1)) {
            misplaced.add(page + " arrow " + direction);
        }
        for (String picture : List.of("#subnet-map", ".graph", ".h-mono", "#run-log")) {
            scene.getRoot().lookupAll(picture).stream()
                    .filter(node -> node.getEffectiveNodeOrientation() != NodeOrientation.LEFT_TO_RIGHT)
                    .forEach(node -> misplaced.add(page + " " + picture + " " + node));
        }
        outside(scene.getRoot(), scene.getWidth()).forEach(button -> misplaced.add(page + " " + button));
    }

    /** Buttons that have left the window at a side; what is in the graph may be scrolled to. */
    private static List<String> outside(Parent parent, double width) {
        List<String> found = new ArrayList<>();
        for (Node node : parent.getChildrenUnmodifiable()) {
            Bounds bounds = node.localToScene(node.getLayoutBounds());
            if (node instanceof ButtonBase && node.isVisible() && (bounds.getMinX() < 0 || bounds.getMaxX() > width)) {
                found.add(node.getId() + " " + bounds);
            } else if (node instanceof Parent inner
                    && node.isVisible()
                    && !node.getStyleClass().contains("graph")) {
                found.addAll(outside(inner, width));
            }
        }
        return found;
    }
}
