// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.ui.draft.Autosave;
import dev.hearth.ui.wizard.WizardView;
import java.time.Duration;
import java.util.concurrent.Executor;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

/**
 * While somebody is busy with one page, the next ones are made. Of a window that nobody uses nothing more is made. On
 * the window's thread.
 */
final class Meanwhile {
    private static final Duration BUSY = Duration.ofMillis(1200);
    /** In which the window answers whoever uses it. */
    private static final Duration BREATH = Duration.ofMillis(30);

    private final WizardView view;
    private final Autosave.Delay delay;
    private final Executor ui;
    private boolean on;

    private Meanwhile(WizardView view, Autosave.Delay delay, Executor ui) {
        this.view = view;
        this.delay = delay;
        this.ui = ui;
    }

    static void over(WizardView view, Autosave.Delay delay, Executor ui) {
        Meanwhile meanwhile = new Meanwhile(view, delay, ui);
        // A window that opens below a mouse that rests is entered, but not used.
        view.addEventFilter(MouseEvent.MOUSE_MOVED, event -> meanwhile.used());
        view.addEventFilter(KeyEvent.KEY_PRESSED, event -> meanwhile.used());
    }

    private void used() {
        if (!on) {
            on = true;
            after(BUSY);
        }
    }

    private void after(Duration pause) {
        delay.after(pause, () -> ui.execute(this::piece));
    }

    private void piece() {
        on = view.prepare().isPresent();
        if (on) {
            after(BREATH);
        }
    }
}
