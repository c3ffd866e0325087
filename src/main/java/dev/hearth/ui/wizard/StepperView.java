// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.CachingVBox;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The step list on the left. Pages that can be opened are clickable. */
final class StepperView extends CachingVBox {
    /** The height in pixels below which the steps move closer together to make space for the guide. */
    private static final double COMPACT_BELOW_HEIGHT = 660;

    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("close");

    private final WizardViewModel model;
    private final String needsNodes;
    private final Map<PageId, StepperItem> items = new EnumMap<>(PageId.class);

    /**
     * Creates the list.
     *
     * @param guide the Practice guide, shown below the steps
     */
    StepperView(WizardViewModel model, Texts texts, Optional<? extends Region> guide) {
        this.model = model;
        this.needsNodes = texts.get("step.needs-nodes");
        getStyleClass().add("h-stepper");
        setId("stepper");
        setAccessibleText(texts.get("step.list"));
        int number = 1;
        for (PageId id : model.pageIds()) {
            if (id != PageId.WELCOME) {
                StepperItem item = new StepperItem(id, number++, texts);
                item.setOnAction(event -> model.goToReached(id));
                items.put(id, item);
                model.stateOf(id).addListener((observable, oldValue, newValue) -> refresh());
                model.page(id).summary().addListener((observable, oldValue, newValue) -> refresh());
                getChildren().add(item);
            }
        }
        guide.ifPresent(this::addGuide);
        model.currentProperty().addListener((observable, oldValue, newValue) -> refresh());
        refresh();
    }

    private void addGuide(Region guide) {
        Region spacer = new Region();
        VBox.setVgrow(spacer, Priority.ALWAYS);
        guide.setMinHeight(USE_PREF_SIZE);
        heightProperty()
                .subscribe(height -> pseudoClassStateChanged(COMPACT, height.doubleValue() < COMPACT_BELOW_HEIGHT));
        getChildren().addAll(spacer, guide);
        // Otherwise the normal spacing would set the minimum height, and a short window would never become compact.
        setMinHeight(0);
    }

    private void refresh() {
        items.forEach((id, item) ->
                item.show(model.stateOf(id).get(), id == model.currentProperty().get(), model.canOpen(id), note(id)));
    }

    private String note(PageId id) {
        if (model.isReached(id)) {
            return model.isApplicable(id) ? model.page(id).summary().getValue() : "";
        }
        return id == PageId.REVIEW || id == PageId.RUN ? needsNodes : "";
    }
}
