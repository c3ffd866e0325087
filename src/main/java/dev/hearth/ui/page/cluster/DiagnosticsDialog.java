// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.SaveDiagnostics;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/** Shows that diagnostics are being collected, and then where they were saved and what they contain. */
final class DiagnosticsDialog {
    private DiagnosticsDialog() {}

    static ModalDialog of(
            AsyncValue<SaveDiagnostics.Result> archive, MaintenanceViewModel model, DesktopIntegration desktop) {
        Texts texts = model.texts();
        OperationForm form = new OperationForm(model, desktop);
        form.section(archive.stateProperty(), (rows, state) -> {
            if (state.loading()) {
                rows.note("diagnostics", false, texts.get("diagnostics.collecting"));
            }
            state.problem().ifPresent(problem -> rows.add(ProblemView.of(problem, texts)));
            state.value().ifPresent(result -> {
                rows.note("diagnostics", false, texts.get("diagnostics.saved", Map.of("file", result.file())));
                rows.paragraph(texts.get("diagnostics.privacy"));
                rows.hint(texts.get("diagnostics.contents") + " " + String.join(", ", result.files()));
                result.describeMissing(texts).forEach(rows::hint);
            });
        });
        Button close = Buttons.of("maintenance-cancel", "", model::cancel);
        close.textProperty()
                .bind(archive.stateProperty()
                        .map(state -> texts.get(state.loading() ? "maintenance.cancel" : "maintenance.close")));
        Card card = new Card(
                Icon.SAVE,
                texts.get("maintenance.diagnostics"),
                MaintenanceDialog.scrolling(form.rows()),
                new HBox(Labels.spacer(), close));
        return new ModalDialog("maintenance-dialog", card, close, model::cancel);
    }
}
