// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ModalDialogIT {
    @Test
    void tabReachesControlsInsideFocusableScrollPane() {
        KeyboardDriver keys = new KeyboardDriver(Fx.get(() -> {
            CheckBox accept = new CheckBox("Accept");
            accept.setId("accept");
            Button next = new Button("Next");
            VBox card = new VBox(UncachedScrollPane.focusableList("list", "Findings", new VBox(accept)), next);
            Stage stage = new Stage();
            stage.setScene(new Scene(new ModalDialog("dialog", card, next, () -> {}), 400, 300));
            stage.show();
            stage.requestFocus();
            next.requestFocus();
            return stage;
        }));

        assertEquals("accept", keys.tabTo("list").press(KeyCode.TAB).focusedId());
    }
}
