// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Shows the passphrase strength as a bar and as text. */
final class PassphraseStrengthBar extends HBox {
    PassphraseStrengthBar(ObservableValue<PassphraseStrength> strength, Texts texts) {
        ProgressBar bar = new ProgressBar(0);
        bar.setId("recovery-strength");
        bar.getStyleClass().add(Styles.SMALL);
        bar.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(bar, Priority.ALWAYS);
        Label label = Labels.singleLine("", "h-small");
        label.setMinWidth(120);
        label.setId("recovery-strength-word");
        getChildren().addAll(Labels.singleLine("", "h-field-label"), bar, label);
        getStyleClass().add("h-field");
        setAlignment(Pos.CENTER_LEFT);
        strength.subscribe(current -> {
            bar.setProgress(current.fraction());
            String text = texts.get("strength." + current.id());
            label.setText(text);
            bar.setAccessibleText(text);
            String style = current == PassphraseStrength.NONE
                    ? "h-muted"
                    : current.isSufficient()
                            ? "h-done"
                            : current.compareTo(PassphraseStrength.WEAK) <= 0 ? "h-failed" : "h-warn";
            for (Node part : List.of(bar, label)) {
                part.getStyleClass().removeAll("h-muted", "h-failed", "h-warn", "h-done");
                part.getStyleClass().add(style);
            }
        });
    }
}
