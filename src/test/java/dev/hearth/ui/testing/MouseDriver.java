// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;

/** Operates the UI with the mouse, and scrolls when a control is out of view. */
public final class MouseDriver {
    private static final int MAX_SCROLLS = 100;

    private final AppFixture app;

    public MouseDriver(AppFixture app) {
        this.app = app;
    }

    /** Clicks the centre of the node with this id. The click misses if another node covers it. */
    public MouseDriver click(String id) {
        Fx.await(
                "there is " + id,
                () -> Optional.ofNullable(app.scene().lookup("#" + id))
                        .filter(node -> !node.isDisabled())
                        .isPresent());
        Screenshots.settle(app.stage());
        Node node = app.find(id);
        for (int scrolls = 0; !Fx.get(() -> isInView(node)); scrolls++) {
            if (scrolls > MAX_SCROLLS) {
                throw new AssertionError("no wheel brings " + id + " into sight");
            }
            scrollTowards(node);
        }
        Fx.run(() -> {
            Robot robot = new Robot();
            robot.mouseMove(centre(node));
            robot.mouseClick(MouseButton.PRIMARY);
        });
        Fx.run(() -> {});
        return this;
    }

    /** Types into the field that was clicked. */
    public MouseDriver type(String text) {
        app.keyboard.type(text);
        return this;
    }

    private static Point2D centre(Node node) {
        Bounds bounds = node.getLayoutBounds();
        return node.localToScreen(bounds.getCenterX(), bounds.getCenterY());
    }

    private static Optional<ScrollPane> enclosingScrollPane(Node node) {
        Node ancestor = node.getParent();
        while (ancestor != null && !(ancestor instanceof ScrollPane)) {
            ancestor = ancestor.getParent();
        }
        return Optional.ofNullable((ScrollPane) ancestor);
    }

    private static boolean isInView(Node node) {
        double y = node.localToScene(node.getLayoutBounds()).getCenterY();
        return enclosingScrollPane(node)
                .map(pane -> pane.localToScene(pane.getLayoutBounds()))
                .map(paneBounds -> paneBounds.getMinY() + 8 < y && y < paneBounds.getMaxY() - 8)
                .orElse(true);
    }

    /** Scrolls the enclosing pane one notch towards the node. */
    private void scrollTowards(Node node) {
        Fx.run(() -> {
            ScrollPane pane = enclosingScrollPane(node).orElseThrow();
            Robot robot = new Robot();
            robot.mouseMove(centre(pane));
            robot.mouseWheel(
                    node.localToScene(node.getLayoutBounds()).getCenterY()
                                    > pane.localToScene(pane.getLayoutBounds()).getCenterY()
                            ? 1
                            : -1);
        });
        Screenshots.settle(app.stage());
    }
}
