// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.PageHeader;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.page.nodes.editor.MachinePicker;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.page.nodes.editor.SshSettingsForm;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.WizardPage;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** The Nodes page: one login, the machines that the scan found, and the findings of their checks. */
public final class NodesPage implements WizardPage {
    private final SshSettingsForm login;
    private final MachinePicker machines;
    private final Node checkLater;
    private final DialogOverlay view;

    public NodesPage(NodesViewModel model, DesktopIntegration desktop) {
        Texts texts = model.context().texts();
        login = SshSettingsForm.inline(model, desktop);
        SshSettingsForm.submitWhenFinished(login, model, model::submitLogin);
        machines = new MachinePicker(model, desktop);
        PageHeader header = new PageHeader(texts.get("nodes.title"), "").withActions(machines.actions());
        header.lead().textProperty().bind(machines.leadText());
        checkLater = Buttons.withHelp(
                Buttons.link("check-later", texts.get("nodes.later"), model::skipChecks), texts.get("nodes.later.why"));
        view = new DialogOverlay(ScrollablePage.wrap(new VBox(14, header, login, machines)));
        machines.showDialogsIn(view);
        EscapeKeyHandler.install(view, model::stop);
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public Optional<Node> footerStart() {
        return Optional.of(checkLater);
    }

    @Override
    public void focus(FieldPath field) {
        if (!login.focus(field)) {
            machines.focus(field);
        }
    }

    @Override
    public void focusFirst() {
        focus(FieldPath.of("ssh.user"));
    }
}
