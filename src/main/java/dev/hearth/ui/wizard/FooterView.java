// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;

/** The wizard's footer, with the progress, the number of problems on the page, and the Back and Next buttons. */
final class FooterView extends HBox {
    private static final String MUTED_STYLE = "h-neutral";
    private final WizardViewModel model;
    private final Texts texts;
    private final ProgressBar progress = new ProgressBar(0);
    private final Label position = Labels.singleLine("", "h-muted");
    private final PageProblemsMenuButton problems;
    private final Button back;
    private final Button next;

    FooterView(WizardViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        getStyleClass().add("h-footer");
        setAlignment(Pos.CENTER_LEFT);
        progress.setId("wizard-progress");
        progress.getStyleClass().add(Styles.SMALL);
        problems = new PageProblemsMenuButton(texts, model::navigateTo);
        back = Buttons.of("back", Icon.BACK, texts.get("footer.back"), model::back);
        next = Buttons.of("next", Icon.NEXT, texts.get("footer.next"), model::next, Styles.ACCENT);
        next.setContentDisplay(ContentDisplay.RIGHT);
        getChildren().addAll(progress, position, problems, Labels.spacer(), back, next);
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

    private void refresh() {
        PageId current = model.currentProperty().get();
        boolean shown = current != PageId.WELCOME && current != PageId.CLUSTER;
        setVisible(shown);
        setManaged(shown);
        for (Node part : List.of(progress, position, back)) {
            part.setVisible(model.currentPage().isWizardStep());
            part.setManaged(part.isVisible());
        }
        int number = model.stepIds().indexOf(current) + 1;
        int count = model.stepIds().size();
        progress.setProgress(count == 0 ? 0 : (double) number / count);
        position.setText(
                texts.get("footer.position", Map.of("number", String.valueOf(number), "count", String.valueOf(count))));
        progress.setAccessibleText(position.getText());
        PageModel page = model.currentPage();
        problems.show(model.visibleProblems(), page.problems().getValue().isEmpty());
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
