// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.Kept;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Whether this cluster's passwords go into the keychain of this computer: the same tick wherever passwords are entered.
 */
public final class KeepTick extends HBox {
    /** In pixels. */
    private static final double LEAST = 160;

    private final CheckBox tick;
    private final ProblemNote note;

    /** @param page what the control's id begins with */
    public KeepTick(String page, DraftModel draft, Texts texts) {
        tick = new CheckBox(texts.get("keychain.keep"));
        tick.setId(page + "-keep");
        Buttons.says(tick, texts.get("help.keep"));
        tick.setWrapText(true);
        tick.setMinHeight(Region.USE_PREF_SIZE);
        // A first layout is as narrow as it may be. Lines of a letter or two are work for nothing, and from right to
        // left the toolkit fails at some.
        tick.setMinWidth(LEAST);
        note = new ProblemNote("", texts);
        VBox column = new Column(3, tick, note);
        HBox.setHgrow(column, Priority.ALWAYS);
        // Under the fields that it is about.
        getChildren().addAll(Words.line("", "h-field-label"), column);
        getStyleClass().add("h-field");
        managedProperty().bind(visibleProperty());
        String name = texts.get("keychain.keep");
        draft.keptProperty().subscribe((Kept kept) -> {
            tick.setSelected(kept.wanted());
            String said = note.show(kept.problem());
            tick.setAccessibleText(said.isEmpty() ? name : name + ". " + said);
        });
        tick.selectedProperty().addListener((all, was, is) -> {
            if (is != draft.keptProperty().get().wanted()) {
                draft.keptProperty().set(draft.keptProperty().get().wish(is));
            }
        });
    }
}
