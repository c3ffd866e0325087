// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import atlantafx.base.theme.Styles;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Theme;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Closing the window in a run: what goes on, what closing leaves behind, and three choices that say what they do. */
final class ClosingQuestion {
    /** At least, in pixels; longer choices make it wider. */
    private static final double WIDTH = 560;

    private final RunViewModel model;
    /** What the last answer was, for when the run has ended. */
    private Runnable then = () -> {};

    ClosingQuestion(RunViewModel model) {
        this.model = model;
    }

    /**
     * Shows the question and returns at once; {@code close} is called when the run has ended and the user's last answer
     * was to close.
     */
    Alert ask(@Nullable Window owner, Runnable close) {
        Texts texts = model.words().texts();
        String errand = "run.close." + model.errand().id();
        ButtonType finish = new ButtonType(texts.get("run.close.finish"), ButtonBar.ButtonData.YES);
        ButtonType stop = new ButtonType(texts.get("run.close.stop"), ButtonBar.ButtonData.NO);
        ButtonType keep = new ButtonType(
                texts.get(model.phaseProperty().getValue() == Phase.RUNNING ? errand + ".keep" : "run.close.open"),
                ButtonBar.ButtonData.CANCEL_CLOSE);
        Alert alert = new Alert(
                Alert.AlertType.WARNING, texts.get("run.stop." + model.errand().id()), finish, stop, keep);
        alert.setHeaderText(texts.get(errand + ".title"));
        alert.setTitle(texts.get(errand + ".title"));
        if (owner != null) {
            alert.initOwner(owner);
            Theme.of(owner.getScene()).applyTo(alert.getDialogPane().getScene());
        }
        alert.getDialogPane().setId("closing-question");
        button(alert, finish).setDefaultButton(false);
        alert.getButtonTypes().forEach(type -> {
            button(alert, type).setMinWidth(Region.USE_PREF_SIZE);
            ButtonBar.setButtonUniformSize(button(alert, type), false);
        });
        alert.setGraphic(Icon.WARNING.picture("h-warn", "closing-sign"));
        alert.getDialogPane().setMinWidth(WIDTH);
        ((Region) alert.getDialogPane().lookup(".content")).setMinHeight(Region.USE_PREF_SIZE);
        // Enter and Escape change nothing.
        button(alert, keep).setDefaultButton(true);
        button(alert, keep).getStyleClass().add(Styles.ACCENT);
        alert.setOnShown(shown -> button(alert, keep).requestFocus());
        alert.setOnHidden(hidden -> {
            ButtonType chosen = alert.getResult();
            boolean closes = chosen == finish || chosen == stop;
            then = closes ? close : () -> {};
            if (closes) {
                model.stopThen(chosen == finish ? Event.Cancel.FINISH_STEPS : Event.Cancel.NOW, this::end);
            }
        });
        alert.show();
        return alert;
    }

    /** Called for each answer that ended the run. */
    private void end() {
        Runnable last = then;
        then = () -> {};
        last.run();
    }

    private static Button button(Alert alert, ButtonType type) {
        return (Button) alert.getDialogPane().lookupButton(type);
    }
}
