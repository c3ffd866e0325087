// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.problem.Field;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.component.PageScroll;
import dev.hearth.ui.wizard.Desktop;
import dev.hearth.ui.wizard.Page;
import dev.hearth.ui.wizard.PageLogic;
import java.time.InstantSource;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** The plan at the left, what it rests on at the right; each scrolls by itself. */
public final class ReviewPage implements Page {
    private static final double GAP = 16;
    private static final KeyCombination SEARCH = KeyCombination.keyCombination("Shortcut+F");

    private final ReviewViewModel model;
    private final ChangesCard changes;
    private final Overlay view;

    public ReviewPage(
            ReviewViewModel model, ExportViewModel exports, Texts texts, InstantSource clock, Desktop desktop) {
        this.model = model;
        changes = new ChangesCard(model, texts, clock);
        // What the facts leave; in a small window they give way first.
        changes.setMinWidth(424);
        changes.setPrefWidth(424);
        HBox.setHgrow(changes, Priority.ALWAYS);
        HBox.setMargin(changes, new Insets(GAP));
        FactsColumn column = new FactsColumn(model, texts);
        column.getChildren().add(new ExportCard(exports, texts, desktop));
        ScrollPane facts = PageScroll.around(column);
        column.setPadding(new Insets(GAP, GAP, GAP, 0));
        facts.setId("review-facts");
        facts.setAccessibleText(texts.get("review.facts"));
        facts.setFocusTraversable(true);
        facts.setPrefWidth(414);
        facts.setMinWidth(334);
        view = new Overlay(new HBox(changes, facts));
        model.onLeft(exports::close);
        exports.scriptProperty()
                .subscribe(state -> state.answer()
                        .ifPresentOrElse(
                                script -> view.show(ScriptDialog.of(script, texts, exports::close)), view::hide));
        view.addEventHandler(KeyEvent.KEY_PRESSED, key -> {
            if (SEARCH.match(key)) {
                changes.focusSearch();
                key.consume();
            }
        });
    }

    @Override
    public PageLogic logic() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public void focus(Field field) {
        if (field.equals(ReviewViewModel.RESTARTS)) {
            changes.focusRestarts();
        }
    }

    @Override
    public void focusFirst() {
        changes.focusFirst();
    }
}
