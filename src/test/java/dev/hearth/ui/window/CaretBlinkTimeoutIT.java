// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.javafx.stage.WindowHelper;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class CaretBlinkTimeoutIT {
    /** The scheduled tasks that have not run yet. */
    private final List<Runnable> scheduled = new ArrayList<>();

    @Test
    void stopsBlinkingWhenIdleAndResumesOnInput() {
        TextField field = Fx.get(() -> new TextField("home"));
        Button button = Fx.get(() -> new Button("Next"));
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, new VBox(field, button), 300, 200));
        Fx.run(() -> {
            CaretBlinkTimeout.install(
                    stage.getScene(),
                    (delay, task) -> {
                        assertEquals(CaretBlinkTimeout.TIMEOUT, delay);
                        scheduled.add(task);
                        return () -> scheduled.remove(task);
                    },
                    Runnable::run);
            button.requestFocus();
        });
        assertEquals(0, Fx.get(scheduled::size), "a button has no caret");
        Fx.run(field::requestFocus);
        assertTrue(isBlinking(field));
        assertEquals(1, Fx.get(scheduled::size));
        Fx.run(() -> scheduled.removeFirst().run());
        assertFalse(isBlinking(field));
        KeyboardDriver.pressChord(KeyCode.LEFT);
        assertTrue(isBlinking(field));
        assertEquals(1, Fx.get(scheduled::size), "the timeout is scheduled again");
        Fx.run(() -> scheduled.removeFirst().run());
        Fx.run(() -> WindowHelper.setFocused(stage, false));
        Fx.run(() -> WindowHelper.setFocused(stage, true));
        assertTrue(isBlinking(field), "the caret blinks when the window regains the focus");
        assertEquals(1, Fx.get(scheduled::size), "the timeout is scheduled again after the window regains the focus");
        Fx.run(stage::close);
    }

    /** JavaFX exposes this state only to its own tests. */
    private static boolean isBlinking(TextField field) {
        return Fx.get(() -> {
            Method blinking = TextInputControlSkin.class.getDeclaredMethod("isCaretBlinking");
            blinking.setAccessible(true);
            return (boolean) blinking.invoke(field.getSkin());
        });
    }
}
