// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageId;
import java.util.Map;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PastedHostTest {
    private final TestWindow window =
            Ui.get(() -> TestWindow.on(new FakeWorkbench()).in(Theme.LIGHT));
    private final Stage stage =
            Ui.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));

    /** As the field's own menu does, too. */
    private void paste(String text) {
        Ui.run(() -> {
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
            TextField host = (TextField) stage.getScene().lookup("#nodes-host");
            host.requestFocus();
            host.selectAll();
            host.paste();
        });
        Ui.run(() -> {});
    }

    @Test
    void machinesThatArePastedIntoTheHostAreShownForChoosingAndAHostIsEntered() {
        Ui.run(() -> {
            window.session.begin(Samples.draft());
            window.session.wizard().lead(PageId.NODES);
        });
        Screenshots.settle(stage);
        paste("192.168.1.77\n");
        assertEquals(
                "192.168.1.77",
                Ui.get(() -> window.session.draft().get().nodes().getFirst().host()));
        for (String machines : new String[] {"ann@192.168.1.41:2222", "192.168.1.41\n192.168.1.42\n"}) {
            paste(machines);
            assertEquals(
                    true,
                    Ui.get(() -> window.session.nodes().hosts().openProperty().getValue()));
            assertEquals(
                    machines,
                    Ui.get(() -> window.session.nodes().hosts().pastedProperty().get()));
            assertEquals(
                    "192.168.1.77",
                    Ui.get(() -> window.session.draft().get().nodes().getFirst().host()));
            Ui.run(() -> window.session.nodes().hosts().close());
        }
    }
}
