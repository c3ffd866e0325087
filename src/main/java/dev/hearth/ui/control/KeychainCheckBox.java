// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.KeychainState;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The check box for saving this cluster's passwords in the local keychain. The same setting appears wherever passwords
 * are entered.
 */
public final class KeychainCheckBox extends HBox {
    /** The minimum width of the check box, in pixels. */
    private static final double MIN_WIDTH = 160;

    private final CheckBox checkBox;
    private final FieldMessage note;

    /** @param idPrefix the prefix of the control's id */
    public KeychainCheckBox(String idPrefix, DraftModel draft, Texts texts) {
        String name = texts.get(draft.isPractice() ? "keychain.keep.practice" : "keychain.keep");
        checkBox = new CheckBox(name);
        checkBox.setId(idPrefix + "-keep");
        Buttons.withHelp(checkBox, texts.get("help.keep"));
        checkBox.setWrapText(true);
        checkBox.setMinHeight(Region.USE_PREF_SIZE);
        // The first layout uses the minimum width. Without this limit the text would wrap to lines of one or two
        // letters, which wastes time and can make JavaFX fail on right-to-left text.
        checkBox.setMinWidth(MIN_WIDTH);
        note = new FieldMessage("", texts);
        VBox column = new VBox(3, checkBox, note);
        HBox.setHgrow(column, Priority.ALWAYS);
        // The empty label aligns the check box with the fields above it.
        getChildren().addAll(Labels.singleLine("", "h-field-label"), column);
        getStyleClass().add("h-field");
        managedProperty().bind(visibleProperty());
        draft.keychainStateProperty().subscribe((KeychainState state) -> {
            checkBox.setSelected(state.enabled());
            String message = note.show(state.problem());
            checkBox.setAccessibleText(message.isEmpty() ? name : name + ". " + message);
        });
        checkBox.selectedProperty().addListener((observable, oldValue, newValue) -> {
            if (newValue != draft.keychainStateProperty().get().enabled()) {
                draft.keychainStateProperty()
                        .set(draft.keychainStateProperty().get().withEnabled(newValue));
            }
        });
    }
}
