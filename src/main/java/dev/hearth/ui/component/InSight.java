// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;

/** Scrolls to what has got the focus or was unfolded; the toolkit does so for its own traversal alone. */
public final class InSight {
    private InSight() {}

    /**
     * Scrolls to what has the focus in the window of {@code some}; of a field with what is wrong with it, which stands
     * below.
     */
    public static void focused(Node some) {
        Optional.ofNullable(some.getScene())
                .map(Scene::getFocusOwner)
                .ifPresent(owner -> bring(Stream.<Node>iterate(owner, Objects::nonNull, Node::getParent)
                        .filter(node -> node.getStyleClass().contains("h-field"))
                        .findFirst()
                        .orElse(owner)));
    }

    /** Of what has no room its beginning is seen. */
    public static void bring(Node node) {
        for (Parent parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent instanceof ScrollPane pane) {
                scroll(pane, node);
            }
        }
    }

    private static void scroll(ScrollPane pane, Node node) {
        double seen = pane.getViewportBounds().getHeight();
        double hidden = pane.getContent().getLayoutBounds().getHeight() - seen;
        Bounds here = pane.getContent().sceneToLocal(node.localToScene(node.getLayoutBounds()));
        if (hidden > 0) {
            double top = pane.getVvalue() * hidden;
            double wanted = Math.min(here.getMinY(), Math.max(top, here.getMaxY() - seen));
            pane.setVvalue(Math.clamp(wanted / hidden, 0, 1));
        }
    }
}
