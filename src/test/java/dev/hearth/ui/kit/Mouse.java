// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;

/** A user who points and clicks, and turns the wheel where something is out of sight. */
public final class Mouse {
    private static final int MOST_TURNS = 100;

    private final Desk desk;

    public Mouse(Desk desk) {
        this.desk = desk;
    }

    /** In the middle of what has this id; fails where something else is in front of it. */
    public Mouse click(String id) {
        Ui.await(
                "there is " + id,
                () -> Optional.ofNullable(desk.scene().lookup("#" + id))
                        .filter(node -> !node.isDisabled())
                        .isPresent());
        Screenshots.settle(desk.stage());
        Node node = desk.find(id);
        for (int turns = 0; !Ui.get(() -> seen(node)); turns++) {
            if (turns > MOST_TURNS) {
                throw new AssertionError("no wheel brings " + id + " into sight");
            }
            turn(node);
        }
        Ui.run(() -> {
            Robot robot = new Robot();
            robot.mouseMove(middle(node));
            robot.mouseClick(MouseButton.PRIMARY);
        });
        Ui.run(() -> {});
        return this;
    }

    /** Into the field that was clicked at. */
    public Mouse type(String text) {
        desk.keys.type(text);
        return this;
    }

    private static Point2D middle(Node node) {
        Bounds bounds = node.getLayoutBounds();
        return node.localToScreen(bounds.getCenterX(), bounds.getCenterY());
    }

    private static Optional<ScrollPane> around(Node node) {
        Node at = node.getParent();
        while (at != null && !(at instanceof ScrollPane)) {
            at = at.getParent();
        }
        return Optional.ofNullable((ScrollPane) at);
    }

    private static boolean seen(Node node) {
        double y = node.localToScene(node.getLayoutBounds()).getCenterY();
        return around(node)
                .map(pane -> pane.localToScene(pane.getLayoutBounds()))
                .map(part -> part.getMinY() + 8 < y && y < part.getMaxY() - 8)
                .orElse(true);
    }

    /** Over the part that scrolls, towards the node. */
    private void turn(Node node) {
        Ui.run(() -> {
            ScrollPane pane = around(node).orElseThrow();
            Robot robot = new Robot();
            robot.mouseMove(middle(pane));
            robot.mouseWheel(
                    node.localToScene(node.getLayoutBounds()).getCenterY()
                                    > pane.localToScene(pane.getLayoutBounds()).getCenterY()
                            ? 1
                            : -1);
        });
        Screenshots.settle(desk.stage());
    }
}
