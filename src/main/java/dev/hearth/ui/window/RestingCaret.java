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
 * Ends the blinking of the caret where nobody types, as GTK does (gtk-cursor-blink-timeout, 10 s): the toolkit draws
 * sixty frames a second for it, which takes 8 % of a core. The next key starts it again.
 */
final class RestingCaret {
    static final Duration BLINKS = Duration.ofSeconds(10);

    private final Scene scene;
    private final Autosave.Delay delay;
    private final Executor ui;
    private Runnable forget = () -> {};

    private RestingCaret(Scene scene, Autosave.Delay delay, Executor ui) {
        this.scene = scene;
        this.delay = delay;
        this.ui = ui;
    }

    static void in(Scene scene, Autosave.Delay delay, Executor ui) {
        RestingCaret caret = new RestingCaret(scene, delay, ui);
        scene.focusOwnerProperty().subscribe(caret::used);
        // Back from another program the toolkit lets it blink again.
        scene.windowProperty().flatMap(Window::focusedProperty).orElse(false).subscribe(here -> {
            if (here) {
                caret.used();
            }
        });
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> caret.used());
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> caret.used());
    }

    private void used() {
        forget.run();
        forget = blink(true) ? delay.after(BLINKS, () -> ui.execute(() -> blink(false))) : () -> {};
    }

    /** @return whether there is a caret, or will be as soon as its field is drawn */
    private boolean blink(boolean yes) {
        if (scene.getFocusOwner() instanceof TextInputControl field) {
            if (field.getSkin() instanceof TextInputControlSkin<?> skin) {
                skin.setCaretAnimating(yes);
            }
            return true;
        }
        return false;
    }
}
