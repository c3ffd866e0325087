// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.UncachedScrollPane;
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
import javafx.scene.layout.VBox;

/**
 * The Review page. From top to bottom: the user's settings, the result of the dry run, the component graph, and all
 * planned changes beside supporting details.
 */
public final class ReviewPage implements WizardPage {
    private static final double GAP = 12;
    private static final KeyCombination SEARCH = KeyCombination.keyCombination("Shortcut+F");

    private final ReviewViewModel model;
    private final DryRunStatusCard status;
    private final ScrollPane scroll;
    private final DialogOverlay view;

    public ReviewPage(
            ReviewViewModel model,
            ExportViewModel exports,
            Texts texts,
            InstantSource clock,
            DesktopIntegration desktop) {
        this.model = model;
        status = new DryRunStatusCard(model, texts, clock);
        PlannedChangesCard changes = new PlannedChangesCard(model, texts);
        // The change list takes the width that the sidebar leaves. In a small window, the sidebar shrinks first.
        changes.setMinWidth(424);
        changes.setPrefWidth(424);
        HBox.setHgrow(changes, Priority.ALWAYS);
        ReviewSidebar sidebar = new ReviewSidebar(model, texts);
        sidebar.getChildren().add(new ExportCard(exports, texts, desktop));
        sidebar.setPrefWidth(390);
        sidebar.setMinWidth(310);
        VBox content = new VBox(
                GAP,
                new SettingsCard(model, texts),
                status,
                new ReviewBoard(model, texts),
                new HBox(GAP, changes, sidebar));
        content.setPadding(new Insets(GAP));
        scroll = UncachedScrollPane.focusableList("changes-scroll", texts.get("review.facts"), content);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        view = new DialogOverlay(scroll);
        model.onLeft(() -> {
            exports.closeScript();
            scroll.setVvalue(0);
        });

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
            status.focusRestarts();
        }
    }

    @Override
    public void focusFirst() {
        scroll.requestFocus();
    }
}
