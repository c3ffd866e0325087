// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.Popovers;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/** Opens a popover with the commands that create an SSH key and install it on the nodes. */
final class SshKeyHelpButton extends HBox {
    private static final double POPOVER_WIDTH = 540;

    private final Supplier<List<String>> commands;
    private final Texts texts;
    private final Button button;

    SshKeyHelpButton(Supplier<List<String>> commands, Texts texts) {
        this.commands = commands;
        this.texts = texts;
        button = Buttons.of(
                "ssh-key-help",
                Icon.NOT_CHECKED,
                texts.get("nodes.key.help"),
                this::showHelp,
                Styles.FLAT,
                "h-advanced");
        Buttons.withHelp(button, texts.get("nodes.key.help.run"));
        // The empty label aligns the button with the fields above it.
        getChildren().addAll(Labels.singleLine("", "h-field-label"), button);
        getStyleClass().add("h-field");
        managedProperty().bind(visibleProperty());
    }

    private void showHelp() {
        List<String> lines = commands.get();
        CopyableTextArea area = new CopyableTextArea("ssh-key-commands", texts.get("nodes.key.help.commands"), texts);
        area.setContent(String.join("\n", lines), lines.size() + 1);
        Popovers.show(
                button,
                POPOVER_WIDTH,
                Labels.wrapping(texts.get("nodes.key.help.run")),
                area,
                Labels.wrapping(texts.get("nodes.key.help.note"), "h-small"));
    }
}
