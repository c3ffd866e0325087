// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.Texts;
import javafx.geometry.Pos;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Read-only multi-line text with a copy button, for example a policy or a key. Tab moves the focus out of it. */
public final class CopyableTextArea extends VBox {
    private final TextArea area = new TextArea();

    /** @param id the id of the text area; the button's id adds {@code -copy} */
    public CopyableTextArea(String id, String name, Texts texts) {
        super(4);
        area.setId(id);
        area.setEditable(false);
        area.setMinHeight(USE_PREF_SIZE);
        area.setWrapText(false);
        Labels.monospace(area).getStyleClass().add("h-small");
        area.setAccessibleText(name);
        // A text area consumes Tab even when it is read-only.
        area.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB && !event.isControlDown()) {
                event.consume();
                area.fireEvent(new KeyEvent(
                        KeyEvent.KEY_PRESSED, "", "", KeyCode.TAB, event.isShiftDown(), true, false, false));
            }
        });
        HBox header = new HBox(
                Labels.singleLine(name, "h-small", "h-muted"),
                Labels.spacer(),
                CopyableTextField.copyButton(id + "-copy", name, area::getText, texts));
        header.setAlignment(Pos.CENTER_LEFT);
        VBox.setVgrow(area, Priority.ALWAYS);
        getChildren().addAll(header, area);
    }

    /** Wraps long lines on screen. The copied text is not affected. */
    public void enableWrapping() {
        area.setWrapText(true);
    }

    /** @param rows the number of rows visible without scrolling */
    public void setContent(String text, int rows) {
        area.setText(text);
        area.setPrefRowCount(rows);
    }
}
