// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.KeychainCheckBox;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.DesktopIntegration;
import javafx.scene.layout.VBox;

/** The default SSH settings for all nodes: user, port, authentication method and sudo. */
public final class SshDefaultsCard extends VBox {
    private final SshSettingsForm rows;

    public SshDefaultsCard(NodesViewModel model, DraftModel draft, Texts texts, DesktopIntegration desktop) {
        rows = new SshSettingsForm("ssh", model, texts, desktop);
        Card card =
                new Card(Icon.LOCK, texts.get("nodes.ssh.title"), rows, new KeychainCheckBox("nodes", draft, texts));
        getChildren().add(card);
    }

    public boolean focus(FieldPath field) {
        return rows.focus(field);
    }
}
