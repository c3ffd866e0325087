// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The list of steps at the left; those that were reached can be clicked. */
final class StepperView extends Column {
    /** Height, in pixels, below which steps move together to make room for what is under them. */
    private static final double ENOUGH = 660;

    private static final PseudoClass CLOSE = PseudoClass.getPseudoClass("close");

    private final WizardViewModel model;
    private final Map<PageId, StepItem> items = new EnumMap<>(PageId.class);

    /** @param story of practice, under the steps */
    StepperView(WizardViewModel model, Texts texts, Optional<? extends Region> story) {
        this.model = model;
        getStyleClass().add("h-stepper");
        setId("stepper");
        setAccessibleText(texts.get("step.list"));
        int number = 1;
        for (PageId id : model.pageIds()) {
            if (id != PageId.WELCOME) {
                StepItem item = new StepItem(id, number++, texts);
                item.setOnAction(event -> model.go(id));
                items.put(id, item);
                model.stateOf(id).addListener((all, was, is) -> refresh());
                model.page(id).summary().addListener((all, was, is) -> refresh());
                getChildren().add(item);
            }
        }
        story.ifPresent(this::add);
        model.currentProperty().addListener((all, was, is) -> refresh());
        refresh();
    }

    private void add(Region story) {
        Region gap = new Region();
        VBox.setVgrow(gap, Priority.ALWAYS);
        story.setMinHeight(USE_PREF_SIZE);
        heightProperty().subscribe(height -> pseudoClassStateChanged(CLOSE, height.doubleValue() < ENOUGH));
        getChildren().addAll(gap, story);
        // Or a low window would be as high as steps that are far apart want, and they would never move.
        setMinHeight(0);
    }

    private void refresh() {
        items.forEach((id, item) -> item.show(
                model.stateOf(id).get(),
                id == model.currentProperty().get(),
                model.reached(id) && model.wanted(id),
                model.reached(id) && model.wanted(id) ? model.page(id).summary().getValue() : ""));
    }
}
