// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import java.util.function.BooleanSupplier;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Cancels an activity when Escape is pressed. */
public final class EscapeKeyHandler {
    private EscapeKeyHandler() {}

    /**
     * Handles Escape while the focus is anywhere in the container.
     *
     * @param cancel cancels the activity; returns false if there is none, which lets the key reach the ancestors
     */
    public static void install(Node container, BooleanSupplier cancel) {
        container.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && cancel.getAsBoolean()) {
                event.consume();
            }
        });
    }
}
