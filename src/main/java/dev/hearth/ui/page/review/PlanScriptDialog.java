// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextField;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.OptionalInt;
import javafx.geometry.NodeOrientation;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Shows the plan as a shell script. It uses a list view, because a text with thousands of lines is slow to lay out. */
final class PlanScriptDialog {
    private static final KeyCombination SEARCH = KeyCombination.keyCombination("Shortcut+F");
    private static final KeyCombination COPY = KeyCombination.keyCombination("Shortcut+C");
    private static final double WIDTH = 940;
    private static final double HEIGHT = 430;

    private final ListView<String> lines = new ListView<>();
    private final TextField search = new TextField();

    private PlanScriptDialog(List<String> script, Texts texts) {
        lines.setId("script-lines");
        lines.getStyleClass().add("h-lines");
        lines.setAccessibleText(texts.get("review.script.title"));
        lines.setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        lines.setFixedCellSize(18);
        lines.setPrefHeight(HEIGHT);
        lines.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        lines.getItems().setAll(script);
        lines.addEventHandler(KeyEvent.KEY_PRESSED, key -> {
            if (COPY.match(key)) {
                copy();
                key.consume();
            }
        });
        search.setId("script-search");
        search.setPromptText(texts.get("review.script.search"));
        search.setAccessibleText(texts.get("review.script.search"));
        search.setAccessibleHelp(texts.get("review.script.search.hint"));
        HBox.setHgrow(search, Priority.ALWAYS);
        search.textProperty()
                .subscribe(query -> find(Math.max(0, lines.getSelectionModel().getSelectedIndex())));
        search.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ENTER) {
                find(lines.getSelectionModel().getSelectedIndex() + 1);
                key.consume();
            }
        });
    }

    static ModalDialog of(List<String> script, Texts texts, Runnable close) {
        return new PlanScriptDialog(script, texts).dialog(texts, close);
    }

    private ModalDialog dialog(Texts texts, Runnable close) {
        HBox tools = new HBox(
                6,
                search,
                CopyableTextField.copyButton(
                        "script-copy",
                        texts.get("review.script.title"),
                        () -> String.join("\n", lines.getItems()) + "\n",
                        texts));
        tools.setAlignment(Pos.CENTER_LEFT);
        Button closeButton = Buttons.of("script-close", Icon.CANCELLED, texts.get("review.script.close"), close);
        HBox buttons = new HBox(Labels.spacer(), closeButton);
        Card card = new Card(
                Icon.SCRIPT,
                texts.get("review.script.title"),
                Labels.wrapping(texts.get("review.script.explain"), "h-muted"),
                tools,
                lines,
                buttons);
        ModalDialog dialog = new ModalDialog("script-dialog", card, search, close);
        card.setMaxWidth(WIDTH);
        dialog.addEventHandler(KeyEvent.KEY_PRESSED, key -> {
            if (SEARCH.match(key)) {
                search.requestFocus();
                key.consume();
            }
        });
        return dialog;
    }

    private void copy() {
        ClipboardContent content = new ClipboardContent();
        content.putString(String.join("\n", lines.getSelectionModel().getSelectedItems()));
        Clipboard.getSystemClipboard().setContent(content);
    }

    private void find(int from) {
        OptionalInt found = ExportViewModel.find(lines.getItems(), search.getText(), from);
        lines.getSelectionModel().clearSelection();
        found.ifPresent(line -> {
            lines.getSelectionModel().select(line);
            // Leave some lines of context above the match.
            lines.scrollTo(Math.max(0, line - 4));
        });
    }
}
