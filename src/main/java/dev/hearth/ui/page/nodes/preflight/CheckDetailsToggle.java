// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.control.Button;

/** Shows or hides the values that a check found on each node. */
final class CheckDetailsToggle extends Button {
    private boolean expanded;

    /**
     * Creates the button.
     *
     * @param check the name of the check, or an empty string for all checks
     */
    CheckDetailsToggle(String id, String check, Texts texts, Consumer<Boolean> onToggled) {
        setId(id);
        setMnemonicParsing(true);
        setMinWidth(USE_PREF_SIZE);
        getStyleClass().addAll(Styles.FLAT, Styles.SMALL);
        setOnAction(event -> {
            expanded = !expanded;
            updateLabel(check, texts);
            onToggled.accept(expanded);
        });
        updateLabel(check, texts);
    }

    private void updateLabel(String check, Texts texts) {
        String action = texts.get(expanded ? "preflight.details.hide" : "preflight.details.show");
        setText(check.isEmpty() ? action : "");
        setGraphic((expanded ? Icon.COLLAPSE : Icon.EXPAND).create());
        setAccessibleText(
                check.isEmpty()
                        ? action.replace("_", "")
                        : texts.get("preflight.details.of", Map.of("action", action.replace("_", ""), "check", check)));
    }
}
