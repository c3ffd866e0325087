// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentGraphCard;
import dev.hearth.ui.componentgraph.ComponentGraphViewModel;
import dev.hearth.ui.componentgraph.ComponentHeading;
import dev.hearth.ui.componentgraph.ComponentOverview;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.PageScrollPanes;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.InstantSource;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The Review page: the component graph at the top. Below it, the planned changes are on the left, and the selected
 * component and supporting details are on the right, each scrolling independently.
 */
public final class ReviewPage implements WizardPage {
    private static final double GAP = 12;
    private static final KeyCombination SEARCH = KeyCombination.keyCombination("Shortcut+F");

    private final ReviewViewModel model;
    private final PlannedChangesCard changes;
    private final DialogOverlay view;

    public ReviewPage(
            ReviewViewModel model,
            ExportViewModel exports,
            Texts texts,
            InstantSource clock,
            DesktopIntegration desktop) {
        this.model = model;
        changes = new PlannedChangesCard(model, texts, clock);
        // The change list takes the width that the sidebar leaves. In a small window, the sidebar shrinks first.
        changes.setMinWidth(424);
        changes.setPrefWidth(424);
        HBox.setHgrow(changes, Priority.ALWAYS);
        HBox.setMargin(changes, new Insets(GAP));
        ReviewSidebar column = new ReviewSidebar(model, texts);
        column.getChildren().add(new ExportCard(exports, texts, desktop));
        ScrollPane sidebar = PageScrollPanes.wrap(column);
        column.setPadding(new Insets(GAP, GAP, GAP, 0));
        sidebar.setId("review-facts");
        sidebar.setAccessibleText(texts.get("review.facts"));
        sidebar.setFocusTraversable(true);
        sidebar.setPrefWidth(414);
        sidebar.setMinWidth(334);
        ComponentGraphViewModel components = model.components();
        ComponentGraphCard graph = new ComponentGraphCard(components, texts, id -> {
            components.pick(id);
            sidebar.setVvalue(0);
        });
        VBox.setMargin(graph, new Insets(GAP, GAP, 0, GAP));
        VBox selection =
                new CachingVBox(6, new ComponentHeading(components, texts), new ComponentOverview(components, texts));
        selection.getStyleClass().add("h-card");
        column.getChildren().addFirst(selection);
        for (Node part : List.<Node>of(graph, selection)) {
            part.visibleProperty().bind(components.cardsProperty().map(cards -> !cards.isEmpty()));
            part.managedProperty().bind(part.visibleProperty());
        }
        HBox below = new HBox(changes, sidebar);
        below.setPrefHeight(0);
        VBox.setVgrow(below, Priority.ALWAYS);
        view = new DialogOverlay(new CachingVBox(graph, below));
        model.onLeft(exports::closeScript);
        exports.scriptProperty()
                .subscribe(state -> state.value()
                        .ifPresentOrElse(
                                script -> view.show(PlanScriptDialog.of(script, texts, exports::closeScript)),
                                view::hide));
        view.addEventHandler(KeyEvent.KEY_PRESSED, key -> {
            if (SEARCH.match(key)) {
                changes.focusSearch();
                key.consume();
            }
        });
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public void focus(FieldPath field) {
        if (field.equals(ReviewViewModel.RESTARTS)) {
            changes.focusRestarts();
        }
    }

    @Override
    public void focusFirst() {
        changes.focusFirst();
    }
}
