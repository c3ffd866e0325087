// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Summarizes the checks that every node passed in one sentence, with their names and values on request. */
public final class PassedChecksRow extends VBox {
    public PassedChecksRow(List<PreflightViewModel.Group> passed, PreflightViewModel model, Texts texts) {
        Label count = Labels.wrapping(
                texts.get(
                        passed.size() == 1 ? "preflight.passed.one" : "preflight.passed",
                        Map.of("count", String.valueOf(passed.size()))),
                "h-medium");
        VBox details = new VBox();
        details.setId("preflight-details");
        HBox.setHgrow(count, Priority.ALWAYS);
        HBox header = new HBox(
                10,
                Icon.OK.create("h-done"),
                count,
                new CheckDetailsToggle(
                        "preflight-details-show",
                        "",
                        texts,
                        expanded -> details.getChildren()
                                .setAll(
                                        expanded
                                                ? passed.stream()
                                                        .map(group -> new CheckResultRow(group, model, texts))
                                                        .toList()
                                                : List.of())));
        header.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(header, details);
        getStyleClass().add("h-finding");
    }
}
