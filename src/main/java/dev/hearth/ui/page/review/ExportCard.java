// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncStatusRows;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Exports the plan as a plan file or as a script. */
final class ExportCard extends VBox {
    ExportCard(ExportViewModel model, Texts texts, DesktopIntegration desktop) {
        Button plan = Buttons.of(
                "review-save-plan",
                Icon.SAVE,
                texts.get("review.export.plan"),
                () -> desktop.chooseSaveFile(
                                texts.get("review.export.plan.title"), model.fileName(ExportViewModel.PLAN_EXTENSION))
                        .ifPresent(model::savePlan));
        Button script = Buttons.of(
                "review-export-script",
                Icon.SCRIPT,
                texts.get("review.export.script"),
                () -> desktop.chooseSaveFile(
                                texts.get("review.export.script.title"),
                                model.fileName(ExportViewModel.SCRIPT_EXTENSION))
                        .ifPresent(model::saveScript));
        Button showScript = Buttons.withHelp(
                Buttons.of("review-show-script", Icon.LIST, texts.get("review.script"), model::showScript),
                texts.get("help.review-show-script"));
        Buttons.withHelp(plan, texts.get("help.review-save-plan"));
        Buttons.withHelp(script, texts.get("help.review-export-script"));
        model.canExportScriptProperty().subscribe(available -> {
            script.setDisable(!available);
            showScript.setDisable(!available);
        });
        AsyncStatusRows status = new AsyncStatusRows("review-exported", texts.get("review.export.writing"), texts)
                .bindTo(
                        model.stateProperty(),
                        file -> Optional.of(texts.get("review.export.written", Map.of("file", file.toString()))))
                .bindTo(model.scriptProperty(), lines -> Optional.empty());
        getChildren()
                .add(new Card(
                        Icon.FILE,
                        texts.get("review.export.title"),
                        Labels.wrapping(texts.get("review.export.why"), "h-small", "h-muted"),
                        new FlowPane(8, 8, plan, showScript, script),
                        status));
    }
}
