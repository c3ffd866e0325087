// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncStatusRows;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The install order, the script export and the list of downloads. */
final class AdvancedOptions extends VBox {

    private static final List<String> ORDERS = List.of("keep", "overlap");

    AdvancedOptions(ReviewViewModel model, ExportViewModel exports, Texts texts, DesktopIntegration desktop) {
        super(8);
        SegmentedControl order = new SegmentedControl(
                "order",
                texts.get("review.order"),
                ORDERS,
                ORDERS.stream().map(each -> texts.get("review.order." + each)).toList());
        order.onSelected(index -> model.setStepOrder(ORDERS.get(index)));
        Label orderHint = Labels.wrapping("", "h-small", "h-muted");
        model.stateProperty().subscribe(_ -> {
            String chosen = model.draft().advanced().order().equals("overlap") ? "overlap" : "keep";
            order.select(ORDERS.indexOf(chosen));
            orderHint.setText(texts.get("review.order." + chosen + ".why"));
        });

        Button script = Buttons.of(
                "review-export-script",
                Icon.SCRIPT,
                texts.get("review.export.script"),
                () -> desktop.chooseSaveFile(
                                texts.get("review.export.script.title"),
                                exports.fileName(ExportViewModel.SCRIPT_EXTENSION))
                        .ifPresent(exports::saveScript));
        Buttons.withHelp(script, texts.get("review.export.script.why"));
        script.disableProperty().bind(exports.canExportScriptProperty().map(possible -> !possible));

        CopyableTextArea files = new CopyableTextArea("review-downloads", texts.get("review.downloads.title"), texts);
        files.enableWrapping();
        model.downloadsProperty()
                .subscribe(state -> files.setContent(
                        state.value()
                                .flatMap(downloads -> model.spec()
                                        .map(spec -> new DownloadEstimateText(spec, texts).describe(downloads)))
                                .or(() -> state.problem()
                                        .map(problem ->
                                                ProblemText.of(problem, texts).toPlainText(texts)))
                                .orElseGet(() -> texts.get("review.downloads.unknown")),
                        6));

        VBox.setMargin(script, new Insets(12, 0, 0, 0));
        getChildren()
                .addAll(
                        Labels.singleLine(texts.get("review.order"), "h-strong"),
                        order.withFullLabels(),
                        orderHint,
                        script,
                        Labels.wrapping(texts.get("review.export.script.why"), "h-small", "h-muted"),
                        exportStatus("review-script-exported", exports.scriptExportProperty(), texts),
                        files);
    }

    static AsyncStatusRows exportStatus(String id, ObservableValue<AsyncValue.State<Path>> export, Texts texts) {
        return new AsyncStatusRows(id, texts.get("review.export.writing"), texts)
                .bindTo(export, file -> Optional.of(texts.get("review.export.written", Map.of("file", file))));
    }
}
