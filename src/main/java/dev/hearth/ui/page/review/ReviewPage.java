// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.PageScrollPanes;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.InstantSource;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The Review page: the planned changes on the left and supporting details on the right, each scrolling independently.
 */
public final class ReviewPage implements WizardPage {
    private static final double GAP = 16;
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
        view = new DialogOverlay(new HBox(changes, sidebar));
        model.onLeft(exports::closeScript);
        exports.scriptProperty()
                .subscribe(state -> state.value()
                        .ifPresentOrElse(
                                script -> view.show(ScriptDialog.of(script, texts, exports::closeScript)), view::hide));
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
