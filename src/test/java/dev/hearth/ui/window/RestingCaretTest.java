// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.javafx.stage.WindowHelper;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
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
class RestingCaretTest {
    /** What waits for its time. */
    private final List<Runnable> waiting = new ArrayList<>();

    @Test
    void theCaretRestsUntilSomebodyTypes() {
        TextField field = Ui.get(() -> new TextField("home"));
        Button button = Ui.get(() -> new Button("Next"));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, new VBox(field, button), 300, 200));
        Ui.run(() -> {
            RestingCaret.in(
                    stage.getScene(),
                    (wait, task) -> {
                        assertEquals(RestingCaret.BLINKS, wait);
                        waiting.add(task);
                        return () -> waiting.remove(task);
                    },
                    Runnable::run);
            button.requestFocus();
        });
        assertEquals(0, Ui.get(waiting::size), "a button has no caret");
        Ui.run(field::requestFocus);
        assertTrue(blinks(field));
        assertEquals(1, Ui.get(waiting::size));
        Ui.run(() -> waiting.removeFirst().run());
        assertFalse(blinks(field));
        Keyboard.strike(KeyCode.LEFT);
        assertTrue(blinks(field));
        assertEquals(1, Ui.get(waiting::size), "it will rest again");
        Ui.run(() -> waiting.removeFirst().run());
        Ui.run(() -> WindowHelper.setFocused(stage, false));
        Ui.run(() -> WindowHelper.setFocused(stage, true));
        assertTrue(blinks(field), "for who comes back");
        assertEquals(1, Ui.get(waiting::size), "and rests after that, too");
        Ui.run(stage::close);
    }

    /** The toolkit tells its own tests alone. */
    private static boolean blinks(TextField field) {
        return Ui.get(() -> {
            Method blinking = TextInputControlSkin.class.getDeclaredMethod("isCaretBlinking");
            blinking.setAccessible(true);
            return (boolean) blinking.invoke(field.getSkin());
        });
    }
}
