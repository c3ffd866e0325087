// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.util.Map;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class HostPasteIT {
    private final SessionFixture window =
            Fx.get(() -> SessionFixture.create(new InstrumentedAdapters()).withTheme(Theme.LIGHT));
    private final Stage stage =
            Fx.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));

    /** Pastes in the same way as the field's context menu. */
    private void paste(String text) {
        Fx.run(() -> {
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
            TextField host = (TextField) stage.getScene().lookup("#nodes-host");
            host.requestFocus();
            host.selectAll();
            host.paste();
        });
        Fx.run(() -> {});
    }

    @Test
    void pastingOpensPickerForHostListButNotForSingleHost() {
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().navigateTo(PageId.NODES);
        });
        Screenshots.settle(stage);
        paste("192.168.1.77\n");
        assertEquals(
                "192.168.1.77",
                Fx.get(() -> window.session.draft().get().nodes().getFirst().host()));
        for (String hostList : new String[] {"ann@192.168.1.41:2222", "192.168.1.41\n192.168.1.42\n"}) {
            paste(hostList);
            assertEquals(
                    true,
                    Fx.get(() ->
                            window.session.nodes().hostPicker().openProperty().getValue()));
            assertEquals(
                    hostList,
                    Fx.get(() ->
                            window.session.nodes().hostPicker().pastedProperty().get()));
            assertEquals(
                    "192.168.1.77",
                    Fx.get(() -> window.session.draft().get().nodes().getFirst().host()));
            Fx.run(() -> window.session.nodes().hostPicker().close());
        }
    }
}
