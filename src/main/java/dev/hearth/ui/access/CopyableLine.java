// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A line of text, such as a command or a URL, with a copy button. */
public final class CopyableLine extends VBox {
    private final HBox row = new HBox(4);
    private final Label line;

    /**
     * Creates the line.
     *
     * @param id the label's ID; the button's ID has the suffix {@code -copy}
     */
    public CopyableLine(String id, String text, Texts texts) {
        line = Labels.wrapping(text, "h-mono", "h-small");
        line.setId(id);
        line.setMinWidth(0);
        line.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(line, Priority.ALWAYS);
        Button copy = button(id + "-copy", Icon.COPY, texts.get("done.copy", Map.of("text", text)), () -> {
            ClipboardContent content = new ClipboardContent();
            content.putString(text);
            Clipboard.getSystemClipboard().setContent(content);
        });
        row.getChildren().addAll(line, copy);
        row.setAlignment(Pos.CENTER_LEFT);
        getChildren().add(row);
        getStyleClass().add("done-command");
    }

    /** Adds a button that opens the URL, and puts a title beside the buttons so that a long URL gets the full width. */
    CopyableLine withOpenButton(String title, String name, Runnable open) {
        Label titleLabel = Labels.wrapping(title, "h-small", "h-medium");
        titleLabel.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(titleLabel, Priority.ALWAYS);
        row.getChildren()
                .setAll(titleLabel, row.getChildren().getLast(), button(line.getId() + "-open", Icon.LINK, name, open));
        getChildren().add(line);
        return this;
    }

    private static Button button(String id, Icon icon, String name, Runnable action) {
        Button button = new Button("", icon.create());
        button.setId(id);
        button.getStyleClass().addAll("flat", "button-icon", "small");
        button.setAccessibleText(name);
        LazyTooltip.install(button, name);
        button.setOnAction(event -> action.run());
        return button;
    }
}
