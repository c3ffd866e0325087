// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.page.recovery.KitSight.Phase;
import dev.hearth.ui.page.recovery.KitSight.State;
import java.util.Map;
import javafx.beans.value.ObservableValue;

/** Says what is at the kit's place already; nothing where nothing is, and where a field says all of what is wrong. */
final class KitNote extends Column {
    private final RecoveryViewModel model;
    private final Texts texts;
    private final ObservableValue<State> sight;

    KitNote(RecoveryViewModel model, Texts texts) {
        super(6);
        this.model = model;
        this.texts = texts;
        setId("recovery-there");
        managedProperty().bind(visibleProperty());
        sight = SteadySign.of(model.sightProperty(), state -> state.phase() == Phase.LOOKING, State.none());
        sight.subscribe(this::show);
        model.field("recovery.restore").textProperty().addListener((all, was, is) -> show(sight.getValue()));
    }

    private void show(State state) {
        getChildren().clear();
        switch (state.phase()) {
            case LOOKING -> say(Icon.RUNNING, "h-running", "recovery.there.looking", state);
            case LOCKED, FAILED -> {
                if (state.problem()
                        .map(Problem::code)
                        .filter(code -> code != ProblemCode.KIT_PASSPHRASE_WRONG)
                        .isEmpty()) {
                    say(Icon.INFO, "h-accent", "recovery.there.locked", state);
                }
            }
            case OPEN -> {
                if (model.startsFromIt()) {
                    say(Icon.OK, "h-done", "recovery.there.taken", state);
                } else {
                    say(Icon.INFO, "h-accent", "recovery.there.open", state);
                    getChildren()
                            .add(Buttons.says(
                                    Buttons.of(
                                            "recovery-start-from",
                                            Icon.RETRY,
                                            texts.get("recovery.there.start"),
                                            model::startFromIt),
                                    texts.get("help.recovery-start-from")));
                }
            }
            default -> {}
        }
        setVisible(!getChildren().isEmpty());
    }

    private void say(Icon icon, String style, String key, State state) {
        getChildren()
                .add(new Fact(
                        icon, style, texts.get(key, Map.of("files", String.join(", ", state.files()))), "h-small"));
    }
}
