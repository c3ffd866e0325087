// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.FormPage;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.WizardPage;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/**
 * The Git page: the repository and its connection test on the left; the deploy key, and what Hearth does and does not
 * write, on the right.
 */
public final class GitPage implements WizardPage {
    private final RepositoryCard repository;

    private final DialogOverlay view;

    public GitPage(GitViewModel model, Texts texts, DesktopIntegration desktop) {
        repository = new RepositoryCard(model, texts, desktop);
        // Above the Advanced section, which would push the result out of view.
        repository
                .getChildren()
                .add(
                        repository.getChildren().size() - 1,
                        new GitConnectionTestPane(model, texts, repository::focusLocation));
        VBox usage = FormPage.helpCard(
                texts, "git.writes.title", "git.writes.apps", "git.writes.sealed", "git.writes.yours");
        view = new DialogOverlay(FormPage.of(
                "git", texts, List.of(repository), List.of(new DeployKeyCard(model, texts, desktop), usage)));
        HostKeyDialog.install(view, model.connectionTest().hostKeyCheck().promptProperty(), texts);
        EscapeKeyHandler.install(view, model.connectionTest()::stop);
    }

    @Override
    public Node view() {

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
