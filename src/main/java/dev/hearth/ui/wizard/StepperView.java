// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.i18n.Texts;
import java.util.EnumMap;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.layout.VBox;

/** The step list on the left. Pages that can be opened are clickable. */
final class StepperView extends VBox {
    /** The height in pixels below which the steps move closer together to make space for the guide. */
    private static final double COMPACT_BELOW_HEIGHT = 660;

    private static final PseudoClass COMPACT = PseudoClass.getPseudoClass("close");

    private final WizardViewModel model;
    private final Texts texts;
    private final Map<PageId, StepperItem> items = new EnumMap<>(PageId.class);

    StepperView(WizardViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        getStyleClass().add("h-stepper");
        setId("stepper");
        setAccessibleText(texts.get("step.list"));
        int number = 1;
        for (PageId id : model.stepIds()) {
            StepperItem item = new StepperItem(id, number++, texts);
            item.setOnAction(event -> model.open(id));
            items.put(id, item);
            model.stateOf(id).addListener((observable, oldValue, newValue) -> refresh());
            model.page(id).summary().addListener((observable, oldValue, newValue) -> refresh());
            getChildren().add(item);
        }
        heightProperty()
                .subscribe(height -> pseudoClassStateChanged(COMPACT, height.doubleValue() < COMPACT_BELOW_HEIGHT));
        // Otherwise the normal spacing would set the minimum height, and a short window would never become compact.
        setMinHeight(0);
        model.currentProperty().addListener((observable, oldValue, newValue) -> refresh());
        refresh();
    }

    private void refresh() {
        items.forEach((id, item) -> {
            item.show(model.stateOf(id).get(), id == model.currentProperty().get(), model.canOpen(id), note(id));
            item.setVisible(model.currentPage().isWizardStep());
            item.setManaged(item.isVisible());
        });
    }

    /** Returns the page's summary if the user has reached the page, and otherwise the condition for opening it. */
    private String note(PageId id) {
        if (model.isReached(id)) {
            return model.isApplicable(id) ? model.page(id).summary().getValue() : "";
        }
        return switch (id) {
            case REVIEW -> texts.get("step.needs-nodes");
            case RUN -> texts.get("step.after-review");
            case DONE -> texts.get("step.after-build");
            default -> "";
        };
    }
}
