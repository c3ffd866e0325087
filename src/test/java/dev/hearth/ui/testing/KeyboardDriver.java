// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.testfx.api.FxRobot;
import org.testfx.api.FxRobotContext;

/**
 * Operates the UI with the keyboard only. It uses the low-level robots of TestFX, because {@link FxRobot#push} and
 * {@link FxRobot#write} sleep for at least 50 ms after every key event, and a tour presses more than a thousand keys.
 */
public final class KeyboardDriver {
    private static final int MAX_TAB_STOPS = 80;
    private static final FxRobotContext ROBOTS = new FxRobot().robotContext();

    private final Stage stage;

    public KeyboardDriver(Stage stage) {
        this.stage = stage;
    }

    public KeyboardDriver press(KeyCode... codes) {
        pressChord(codes);
        // Let the tasks that the keys queued run, and style new nodes so that they can receive keys.
        Fx.run(() -> Fx.processCss(stage.getScene()));
        return this;
    }

    /** Presses all keys and releases them in reverse order, in the focused window. */
    public static void pressChord(KeyCode... codes) {
        Fx.run(() -> {
            ROBOTS.getKeyboardRobot().pressNoWait(codes);
            ROBOTS.getKeyboardRobot().releaseNoWait(List.of(codes).reversed().toArray(KeyCode[]::new));
        });
    }

    /** Focuses the node, then presses the keys. */
    public static void pressChordOn(Node node, KeyCode... codes) {
        Fx.run(node::requestFocus);
        pressChord(codes);
    }

    /** Types the text into the focus owner. */
    public KeyboardDriver type(String text) {
        text.chars()
                .mapToObj(Character::toString)
                .forEach(letter ->
                        Fx.run(() -> ROBOTS.getBaseRobot().typeKeyboard(stage.getScene(), KeyCode.UNDEFINED, letter)));
        Fx.run(() -> Fx.processCss(stage.getScene()));
        return this;
    }

    /** Replaces the content of the focused field. */
    public KeyboardDriver replaceText(String text) {
        return press(KeyCode.CONTROL, KeyCode.A).type(text);
    }

    /** Returns the id of the focus owner, or of its nearest ancestor that has one. */
    public String focusedId() {
        return Fx.get(() -> {
            Node node = stage.getScene().getFocusOwner();
            while (node != null && node.getId() == null) {
                node = node.getParent();
            }
            return node == null ? "" : node.getId();
        });
    }

    /** Presses Tab until the control with this id has the focus. */
    public KeyboardDriver tabTo(String id) {
        List<String> visited = new ArrayList<>();
        while (!focusedId().equals(id)) {
            if (visited.size() > MAX_TAB_STOPS) {
                throw new AssertionError("Tab does not reach " + id + "; tab stops: " + visited);
            }
            press(KeyCode.TAB);
            visited.add(focusedId());
        }
        return this;
    }

    /** Returns the ids of all tab stops, starting at the focus owner and ending when the focus returns to it. */
    public List<String> tabCycle() {
        List<String> visited = new ArrayList<>();
        String first = focusedId();
        do {
            visited.add(focusedId());
            assertFocusVisible();
            press(KeyCode.TAB);
        } while (!focusedId().equals(first) && visited.size() <= MAX_TAB_STOPS);
        return visited;
    }

    /** Asserts that the focus owner is visible in the window and in every enclosing scroll pane. */
    private void assertFocusVisible() {
        String hidden = Fx.get(() -> {
            Node node = stage.getScene().getFocusOwner();
            Bounds bounds = node.localToScene(node.getLayoutBounds());
            Bounds window = stage.getScene().getRoot().getLayoutBounds();
            boolean visible = window.intersects(bounds);
            for (Parent parent = node.getParent(); parent != null; parent = parent.getParent()) {
                if (parent instanceof ScrollPane) {
                    Bounds paneBounds = parent.localToScene(parent.getLayoutBounds());
                    double middle = Math.min(bounds.getCenterY(), bounds.getMinY() + 20);
                    visible &= paneBounds.getMinY() <= middle && middle <= paneBounds.getMaxY();
                }
            }
            return visible ? "" : focusedId() + " at " + bounds;
        });
        if (!hidden.isEmpty()) {
            throw new AssertionError("The focused control is not visible: " + hidden);
        }
    }
}
