// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.fx.Icon;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/** Shows a run report for review before it is saved. */
final class RunReportDialog {
    private static final int ROWS = 20;

    private RunReportDialog() {}

    static ModalDialog of(RunReport report, RunReportViewModel model) {
        Texts texts = model.texts();
        CopyableTextArea area = new CopyableTextArea("report-text", report.name(), texts);
        area.setContent(report.text(), ROWS);
        Button save = Buttons.withHelp(
                Buttons.of("report-save", Icon.SAVE, texts.get("run.report.save"), model::save, Styles.ACCENT),
                texts.get("help.report-save"));
        HBox buttons = new HBox(
                8,
                Labels.spacer(),
                Buttons.of("report-cancel", Icon.CANCELLED, texts.get("run.report.cancel"), model::cancel),
                save);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        Card card = new Card(
                Icon.FILE,
                texts.get("run.report.title"),
                Labels.wrapping(texts.get("run.report.explain"), "h-muted"),
                area,
                buttons);
        return new ModalDialog("report-dialog", card, save, model::cancel);
    }
}
