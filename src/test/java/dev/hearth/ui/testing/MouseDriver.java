// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.geometry.VerticalDirection;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import org.testfx.api.FxRobot;

/** Clicks controls with the TestFX robot, and scrolls first when a control is out of view, which TestFX does not do. */
public final class MouseDriver {
    private static final int MAX_SCROLLS = 100;

    private final FxRobot robot = new FxRobot();
    private final AppFixture app;

    public MouseDriver(AppFixture app) {
        this.app = app;
    }

    /** Clicks the centre of the node with this id. The click misses if another node covers it. */
    public void click(String id) {
        Fx.await(
                "#" + id + " is enabled",
                () -> Optional.ofNullable(app.scene().lookup("#" + id))
                        .filter(node -> !node.isDisabled())
                        .isPresent());
        Screenshots.settle(app.stage());
        Node node = app.find(id);
        for (int scrolls = 0; !Fx.get(() -> isInView(node)); scrolls++) {
            if (scrolls > MAX_SCROLLS) {
                throw new AssertionError("Scrolling does not bring #" + id + " into view");
            }
            scrollTowards(node);
        }
        robot.clickOn(Fx.get(() -> centre(node)));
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
        Point2D paneCentre = Fx.get(() -> centre(enclosingScrollPane(node).orElseThrow()));
        boolean below = Fx.get(() -> centre(node)).getY() > paneCentre.getY();
        robot.moveTo(paneCentre).scroll(below ? VerticalDirection.DOWN : VerticalDirection.UP);
        Screenshots.settle(app.stage());
    }
}
