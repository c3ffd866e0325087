// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(HeadlessToolkit.class)
class InputDeviceStyleIT {
    @Test
    void hidesFocusRingAfterClickUntilKeyPress() {
        Button link = Fx.get(() -> Buttons.link("link", "Check again", () -> {}));
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, new VBox(link), 300, 200));
        Fx.run(() -> InputDeviceStyle.install(stage.getScene()));
        Screenshots.settle(stage);

        new FxRobot().clickOn(link);
        assertEquals(Color.TRANSPARENT, ringOf(link, stage));

        KeyboardDriver.pressChord(KeyCode.LEFT);
        assertNotEquals(Color.TRANSPARENT, ringOf(link, stage));
        Fx.run(stage::close);
    }

    private static Paint ringOf(Button link, Stage stage) {
        Screenshots.settle(stage);
        return Fx.get(() -> link.getBorder().getStrokes().getFirst().getTopStroke());
    }
}
