// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.text.Text;

/** Finds words that are cut short, and parts of the frame that have left the window. */
public final class Clipped {
    /** Lines of a log and rows of a tree, whose words stand whole beside them when they are chosen. */
    private static final Set<String> SHORTENED = Set.of("run-log", "run-steps");

    private static final Bounds NOWHERE = new BoundingBox(0, 0, 0, 0);
    private static final double FAR = 1e6;

    private Clipped() {}

    /**
     * On the window's thread. What was changed since the last frame is laid out first, as it is before anybody sees it.
     */
    public static List<String> in(Parent root) {
        root.applyCss();
        root.layout();
        List<String> found = new ArrayList<>();
        walk(root, root.getLayoutBounds(), found);
        return found;
    }

    /** @param window where all must be; what scrolls may be elsewhere */
    private static void walk(Node node, Bounds window, List<String> found) {
        if (!node.isVisible() || SHORTENED.contains(String.valueOf(node.getId()))) {
            return;
        }
        if (node instanceof Labeled labeled
                && labeled.getText() != null
                && !labeled.getText().isBlank()) {
            drawn(labeled)
                    .filter(text -> !text.equals(labeled.getText()) && text.endsWith(labeled.getEllipsisString()))
                    .ifPresent(text -> found.add(
                            "#" + labeled.getId() + " \"" + labeled.getText() + "\" is cut to \"" + text + "\""));
            Bounds here = labeled.localToScene(labeled.getLayoutBounds());
            if (window.getWidth() > 0 && !within(window, here)) {
                found.add("#" + labeled.getId() + " \"" + labeled.getText() + "\" has left the window: " + here);
            }
        }
        if (node.getStyleClass().contains("graph-box")) {
            run(node, ".graph-title", node.getLayoutBounds().getWidth(), found);
            run(
                    node,
                    ".graph-state",
                    node.lookup(".graph-fold").getBoundsInParent().getMinX(),
                    found);
        }
        if (node instanceof Parent parent) {
            Bounds inner = scrolls(node) ? reached(node) : window;
            parent.getChildrenUnmodifiable().forEach(child -> walk(child, inner, found));
        }
    }

    /**
     * A box of the graph has measured its words and gives them no other room: too long ones run over what is beside
     * them.
     */
    private static void run(Node box, String words, double end, List<String> found) {
        Text text = (Text) box.lookup(words);
        if (text.getBoundsInParent().getMaxX() > end) {
            found.add("#" + box.getId() + " \"" + text.getText() + "\" is cut");
        }
    }

    private static boolean scrolls(Node node) {
        return node instanceof ScrollPane
                || node.getStyleClass().contains("virtual-flow")
                || node.getStyleClass().contains("graph");
    }

    /** Where what scrolls may be: what is beside it can never be seen where it scrolls up and down alone. */
    private static Bounds reached(Node node) {
        if (node instanceof ScrollPane pane && pane.getHbarPolicy() == ScrollPane.ScrollBarPolicy.NEVER) {
            Bounds here = pane.localToScene(pane.getLayoutBounds());
            return new BoundingBox(here.getMinX(), -FAR, here.getWidth(), 2 * FAR);
        }
        return NOWHERE;
    }

    private static boolean within(Bounds window, Bounds here) {
        return here.getMinX() >= window.getMinX() - 1
                && here.getMinY() >= window.getMinY() - 1
                && here.getMaxX() <= window.getMaxX() + 1
                && here.getMaxY() <= window.getMaxY() + 1;
    }

    /** What the label shows of its text. */
    private static Optional<String> drawn(Labeled labeled) {
        return labeled.getChildrenUnmodifiable().stream()
                .filter(Text.class::isInstance)
                .map(Text.class::cast)
                .map(Text::getText)
                .findFirst();
    }
}
