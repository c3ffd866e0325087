// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.ResponsiveColumns;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.InstantSource;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The Git page: the repository and its connection test on the left; the deploy key, and what Hearth does and does not
 * write, on the right.
 */
public final class GitPage implements WizardPage {
    /** Minimum width in pixels at which the form and the explanation are shown side by side. */
    private static final double TWO_COLUMN_MIN_WIDTH = 930;

    private final GitViewModel model;
    private final RepositoryCard repository;
    private final GitConnectionTestCard connectionTest;

    private final DialogOverlay view;

    public GitPage(GitViewModel model, Texts texts, InstantSource clock, DesktopIntegration desktop) {
        this.model = model;
        repository = new RepositoryCard(model, texts, desktop);
        connectionTest = new GitConnectionTestCard(model, texts, clock, repository::focusLocation);

        Card writesCard = new Card(
                Icon.SHIELD,
                texts.get("git.writes.title"),
                new IconText(Icon.OK, "h-done", texts.get("git.writes.apps")),
                new IconText(Icon.OK, "h-done", texts.get("git.writes.sealed")),
                new IconText(Icon.OK, "h-done", texts.get("git.writes.readme")),
                new IconText(Icon.UNTOUCHED, "h-muted", texts.get("git.never.force")),
                new IconText(Icon.UNTOUCHED, "h-muted", texts.get("git.never.yours")),
                new IconText(Icon.UNTOUCHED, "h-muted", texts.get("git.never.secrets")));
        writesCard.setId("git-writes");
        writesCard.visibleProperty().bind(model.kind().map(kind -> kind != RepositoryKind.NONE));
        writesCard.managedProperty().bind(writesCard.visibleProperty());
        VBox left = new VBox(16, repository, connectionTest);
        VBox right = new VBox(16, new DeployKeyCard(model, texts, desktop), writesCard);
        left.setPrefWidth(560);
        left.setMinWidth(480);
        right.setPrefWidth(440);
        right.setMinWidth(360);
        HBox.setHgrow(right, Priority.ALWAYS);
        view = new DialogOverlay(ScrollablePage.wrap(new ResponsiveColumns(left, right, TWO_COLUMN_MIN_WIDTH)));
        HostKeyDialog.install(view, model.connectionTest().hostKeyCheck().promptProperty(), texts);
        EscapeKeyHandler.install(view, model.connectionTest()::stop);
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        connectionTest.updateAge();
        return view;
    }

    @Override
    public void focus(FieldPath field) {
        if (!repository.focus(field)) {
            repository.focusFirst();
        }
    }

    @Override
    public void focusFirst() {
        repository.focusFirst();
    }
}
