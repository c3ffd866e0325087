// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import javafx.css.PseudoClass;
import javafx.scene.Scene;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/**
 * Gives the root the pseudo-class {@code pointer} from a click until the next key press, so that focus rings can be
 * hidden from mouse users. JavaFX's {@code focus-visible} would also hide them whenever Hearth moves the focus for a
 * keyboard user.
 */
final class InputDeviceStyle {
    private static final PseudoClass POINTER = PseudoClass.getPseudoClass("pointer");

    private InputDeviceStyle() {}

    static void install(Scene scene) {
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> scene.getRoot().pseudoClassStateChanged(POINTER, true));
        scene.addEventFilter(KeyEvent.KEY_PRESSED, _ -> scene.getRoot().pseudoClassStateChanged(POINTER, false));
    }
}
