// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/** The wizard's footer, with the page's own controls, the number of its problems, and the Back and Next buttons. */
final class FooterView extends HBox {
    private static final String MUTED_STYLE = "h-neutral";
    private final WizardViewModel model;
    private final Texts texts;
    private final HBox pageStart = new HBox();
    private final HBox pageEnd = new HBox();
    private final PageProblemsMenuButton problems;
    private final Button back;
    private final Button next;

    FooterView(WizardViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        getStyleClass().add("h-footer");
        setAlignment(Pos.CENTER_LEFT);
        for (HBox slot : List.of(pageStart, pageEnd)) {
            slot.setAlignment(Pos.CENTER_LEFT);
            slot.managedProperty().bind(Bindings.isNotEmpty(slot.getChildren()));
        }
        pageEnd.setMinWidth(USE_PREF_SIZE);
        problems = new PageProblemsMenuButton(texts, model::navigateTo);
        back = Buttons.of("back", texts.get("footer.back"), model::back);
        next = Buttons.of("next", texts.get("footer.next"), model::next, Styles.ACCENT);
        back.setMinWidth(USE_PREF_SIZE);
        next.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(pageStart, Labels.spacer(), problems, pageEnd, back, next);
        model.currentProperty().addListener((observable, oldValue, newValue) -> refresh());
        model.visibleProblemsRevisionProperty().addListener((observable, oldValue, newValue) -> refresh());
        for (PageId id : model.pageIds()) {
            PageModel page = model.page(id);
            page.problems().addListener((observable, oldValue, newValue) -> refresh());
            page.nonBlockingErrors().addListener((observable, oldValue, newValue) -> refresh());
            page.primaryText().addListener((observable, oldValue, newValue) -> refresh());
            page.mayGoBack().addListener((observable, oldValue, newValue) -> refresh());
        }
        refresh();
    }

    void showControlsOf(WizardPage page) {
        pageStart.getChildren().setAll(page.footerStart().stream().toList());
        pageEnd.getChildren().setAll(page.footerEnd().stream().toList());
        refresh();
    }

    private void refresh() {
        PageId current = model.currentProperty().get();
        boolean shown = current != PageId.WELCOME && current != PageId.CLUSTER;
        setVisible(shown);
        setManaged(shown);
        back.setVisible(model.currentPage().isWizardStep()
                && current != PageId.DONE
                && pageEnd.getChildren().isEmpty());
        back.setManaged(back.isVisible());
        PageModel page = model.currentPage();
        // The Build page shows its problem above the graph.
        problems.show(current == PageId.RUN ? List.of() : model.visibleProblems());
        String primary = page.primaryText().getValue();
        next.setText(primary.isEmpty() ? texts.get("footer.next") : primary);
        Buttons.withHelp(next, current == PageId.REVIEW ? texts.get("help.build") : "");
        // Enter in a field goes to the next page only before the Review page. From Review onwards, it would start the
        // build or leave the page when the user only meant to search.
        next.setDefaultButton(current.compareTo(PageId.REVIEW) < 0);
        next.setVisible(!primary.equals(PageModel.HIDDEN));
        next.setManaged(next.isVisible());
        // Do not emphasise the button while a problem blocks it.
        next.getStyleClass().removeAll(Styles.ACCENT, MUTED_STYLE);
        next.getStyleClass()
                .add(model.visibleProblems().stream().anyMatch(Problem::isBlocking) ? MUTED_STYLE : Styles.ACCENT);
        back.setDisable(!page.mayGoBack().getValue());
    }
}
