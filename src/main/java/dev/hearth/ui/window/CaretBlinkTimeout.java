// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.ui.draft.Autosave;
import java.time.Duration;
import java.util.concurrent.Executor;
import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;

/**
 * Stops the caret from blinking when the user is idle, as GTK does (gtk-cursor-blink-timeout, 10 s). JavaFX draws sixty
 * frames a second for a blinking caret, which takes 8 % of a core. The next key press restarts the blinking.
 */
final class CaretBlinkTimeout {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Scene scene;
    private final Autosave.DelayScheduler scheduler;
    private final Executor ui;
    private Runnable cancelTimeout = () -> {};

    private CaretBlinkTimeout(Scene scene, Autosave.DelayScheduler scheduler, Executor ui) {
        this.scene = scene;
        this.scheduler = scheduler;
        this.ui = ui;
    }

    static void install(Scene scene, Autosave.DelayScheduler scheduler, Executor ui) {
        CaretBlinkTimeout timeout = new CaretBlinkTimeout(scene, scheduler, ui);
        scene.focusOwnerProperty().subscribe(timeout::restart);
        // JavaFX restarts the blinking when the window regains the focus.
        scene.windowProperty().flatMap(Window::focusedProperty).orElse(false).subscribe(focused -> {
            if (focused) {
                timeout.restart();
            }
        });
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> timeout.restart());
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> timeout.restart());
    }

    private void restart() {
        cancelTimeout.run();
        cancelTimeout =
                setBlinking(true) ? scheduler.schedule(TIMEOUT, () -> ui.execute(() -> setBlinking(false))) : () -> {};
    }

    /**
     * Starts or stops the blinking.
     *
     * @return whether there is a caret, or will be once its field is drawn
     */
    private boolean setBlinking(boolean blinking) {
        if (scene.getFocusOwner() instanceof TextInputControl field) {
            if (field.getSkin() instanceof TextInputControlSkin<?> skin) {
                skin.setCaretAnimating(blinking);
            }
            return true;
        }
        return false;
    }
}
