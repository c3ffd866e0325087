// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.recovery.ExistingKitCheck.Phase;
import dev.hearth.ui.page.recovery.ExistingKitCheck.State;
import java.util.Map;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;

/**
 * Describes the recovery kit (the encrypted backup of the cluster's secrets and plan) that already exists at the
 * entered path. Hidden if there is none, or if an input field already reports the whole problem.
 */
final class RecoveryKitStatusNote extends VBox {
    private final RecoveryViewModel model;
    private final Texts texts;
    private final ObservableValue<State> displayedState;

    RecoveryKitStatusNote(RecoveryViewModel model, Texts texts) {
        super(6);
        this.model = model;
        this.texts = texts;
        setId("recovery-existing");
        managedProperty().bind(visibleProperty());
        displayedState = DelayedBusyIndicator.of(
                model.existingKitProperty(), state -> state.phase() == Phase.CHECKING, State.none());
        displayedState.subscribe(this::show);
        model.field("recovery.restore")
                .textProperty()
                .addListener((observable, oldValue, newValue) -> show(displayedState.getValue()));
    }

    private void show(State state) {
        getChildren().clear();
        switch (state.phase()) {
            case CHECKING -> addStatus(Icon.RUNNING, "h-running", "recovery.existing.checking", state);
            case LOCKED, FAILED -> {
                if (state.problem()
                        .map(Problem::code)
                        .filter(code -> code != ProblemCode.KIT_PASSPHRASE_WRONG)
                        .isEmpty()) {
                    addStatus(Icon.INFO, "h-accent", "recovery.existing.locked", state);
                }
            }
            case OPEN -> {
                if (model.restoresFromExistingKit()) {
                    addStatus(Icon.OK, "h-done", "recovery.existing.taken", state);
                } else {
                    addStatus(Icon.INFO, "h-accent", "recovery.existing.open", state);
                    getChildren()
                            .add(Buttons.withHelp(
                                    Buttons.of(
                                            "recovery-start-from",
                                            Icon.RETRY,
                                            texts.get("recovery.existing.start"),
                                            model::restoreFromExistingKit),
                                    texts.get("help.recovery-start-from")));
                }
            }
            default -> {}
        }
        setVisible(!getChildren().isEmpty());
    }

    private void addStatus(Icon icon, String style, String key, State state) {
        getChildren().add(new IconText(icon, style, texts.get(key, Map.of("files", state.files())), "h-small"));
    }
}
