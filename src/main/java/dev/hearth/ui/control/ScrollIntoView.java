// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;

/** Scrolls a newly focused or expanded node into view. JavaFX does this only for its own focus traversal. */
public final class ScrollIntoView {
    private ScrollIntoView() {}

    /**
     * Scrolls to the focus owner of the scene of {@code sceneNode}. For a field, this includes the error message below
     * it.
     */
    public static void revealFocusOwner(Node sceneNode) {
        Optional.ofNullable(sceneNode.getScene())
                .map(Scene::getFocusOwner)
                .ifPresent(owner -> reveal(Stream.<Node>iterate(owner, Objects::nonNull, Node::getParent)
                        .filter(node -> node.getStyleClass().contains("h-field"))
                        .findFirst()
                        .orElse(owner)));
    }

    /** Scrolls a node into view. If it does not fit, its top is shown. */
    public static void reveal(Node node) {
        for (Parent parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent instanceof ScrollPane pane) {
                scroll(pane, node);
            }
        }
    }

    private static void scroll(ScrollPane pane, Node node) {
        double viewportHeight = pane.getViewportBounds().getHeight();
        double overflow = pane.getContent().getLayoutBounds().getHeight() - viewportHeight;
        Bounds bounds = pane.getContent().sceneToLocal(node.localToScene(node.getLayoutBounds()));
        if (overflow > 0) {
            double top = pane.getVvalue() * overflow;
            double newTop = Math.min(bounds.getMinY(), Math.max(top, bounds.getMaxY() - viewportHeight));
            pane.setVvalue(Math.clamp(newTop / overflow, 0, 1));
        }
    }
}
