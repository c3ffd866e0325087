// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.Desktop;
import dev.hearth.ui.wizard.InquiryRows;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;

/** Takes the plan along: as a plan file, as a script. */
final class ExportCard extends Column {
    ExportCard(ExportViewModel model, Texts texts, Desktop desktop) {
        Button plan = Buttons.of(
                "review-save-plan",
                Icon.SAVE,
                texts.get("review.export.plan"),
                () -> desktop.save(texts.get("review.export.plan.title"), model.name(ExportViewModel.PLAN))
                        .ifPresent(model::savePlan));
        Button script = Buttons.of(
                "review-export-script",
                Icon.SCRIPT,
                texts.get("review.export.script"),
                () -> desktop.save(texts.get("review.export.script.title"), model.name(ExportViewModel.SCRIPT))
                        .ifPresent(model::saveScript));
        Button shown = Buttons.says(
                Buttons.of("review-show-script", Icon.LIST, texts.get("review.script"), model::show),
                texts.get("help.review-show-script"));
        Buttons.says(plan, texts.get("help.review-save-plan"));
        Buttons.says(script, texts.get("help.review-export-script"));
        model.possible().subscribe(possible -> {
            script.setDisable(!possible);
            shown.setDisable(!possible);
        });
        InquiryRows said = new InquiryRows("review-exported", texts.get("review.export.writing"), texts)
                .of(
                        model.stateProperty(),
                        file -> Optional.of(texts.get("review.export.written", Map.of("file", file.toString()))))
                .of(model.scriptProperty(), lines -> Optional.empty());
        getChildren()
                .add(new Card(
                        Icon.FILE,
                        texts.get("review.export.title"),
                        Words.of(texts.get("review.export.why"), "h-small", "h-muted"),
                        new FlowPane(8, 8, plan, shown, script),
                        said));
    }
}
