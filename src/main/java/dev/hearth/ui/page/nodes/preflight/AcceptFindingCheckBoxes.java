// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Checkboxes with which the user accepts the findings of a check: one for all affected nodes, plus one per node if only
 * some are accepted or the user expands them. In both cases, the acceptance is recorded separately for each node.
 */
final class AcceptFindingCheckBoxes extends VBox {
    private final PreflightViewModel model;
    private final Texts texts;
    private final String title;
    private final Map<Finding, CheckBox> checkBoxes = new LinkedHashMap<>();
    private final CheckBox acceptAll = new CheckBox();
    private final VBox rows = new VBox();
    private final Button expandButton;
    private boolean expanded;

    /**
     * Creates the checkboxes.
     *
     * @param findings findings of one check that differ only in their values; never empty
     * @param affectsAllNodes whether every node is affected
     * @param title the title of the problem
     * @param targetName returns the display name of a finding's node
     */
    AcceptFindingCheckBoxes(
            List<Finding> findings,
            boolean affectsAllNodes,
            String title,
            PreflightViewModel model,
            Texts texts,
            Function<Finding, String> targetName) {
        this.model = model;
        this.texts = texts;
        this.title = title;
        String check = findings.getFirst().check().replace('.', '-');
        expandButton =
                Buttons.of("accept-each-" + check, Icon.EXPAND, "", this::toggleExpanded, Styles.FLAT, Styles.SMALL);
        expandButton.setMinWidth(USE_PREF_SIZE);
        findings.forEach(finding -> checkBoxes.put(
                finding,
                createCheckBox(
                        "accept-" + finding.id().replace('/', '-').replace('.', '-'),
                        finding.node().isEmpty()
                                ? texts.get("preflight.accept.cluster")
                                : texts.get("preflight.accept", Map.of("node", targetName.apply(finding))))));
        checkBoxes.forEach(
                (finding, checkBox) -> checkBox.setOnAction(event -> accept(List.of(finding), checkBox.isSelected())));
        if (findings.size() == 1) {
            getChildren().addAll(checkBoxes.values());
        } else {
            configure(
                    acceptAll,
                    "accept-all-" + check,
                    affectsAllNodes
                            ? texts.get("preflight.accept.all", Map.of("count", String.valueOf(findings.size())))
                            : texts.get(
                                    "preflight.accept",
                                    Map.of(
                                            "node",
                                            findings.stream().map(targetName).collect(Collectors.joining(", ")))));
            acceptAll.setWrapText(true);
            acceptAll.setOnAction(event -> accept(findings, acceptAll.isSelected()));
            HBox row = new HBox(6, acceptAll, expandButton);
            row.setAlignment(Pos.CENTER_LEFT);
            rows.getStyleClass().add("h-accept-each");
            getChildren().addAll(row, rows);
        }
        show();
    }

    private CheckBox createCheckBox(String id, String text) {
        CheckBox checkBox = new CheckBox();
        configure(checkBox, id, text);
        return checkBox;
    }

    private void configure(CheckBox checkBox, String id, String text) {
        checkBox.setId(id);
        checkBox.setText(text);
        checkBox.setAccessibleText(text + ": " + title);
        Buttons.withHelp(checkBox, texts.get("help.accept"));
    }

    private void accept(List<Finding> findings, boolean selected) {
        model.accept(findings, selected);
        show();
    }

    private void toggleExpanded() {
        expanded = !expanded;
        show();
    }

    private void show() {
        checkBoxes.forEach((finding, checkBox) -> checkBox.setSelected(model.isAccepted(finding)));
        long accepted = checkBoxes.keySet().stream().filter(model::isAccepted).count();
        boolean mixed = accepted > 0 && accepted < checkBoxes.size();
        // Stay expanded after the selections have differed, because one of the per-node checkboxes has the focus.
        expanded |= mixed;
        acceptAll.setSelected(accepted == checkBoxes.size());
        acceptAll.setIndeterminate(mixed);
        expandButton.setVisible(!mixed);
        expandButton.setManaged(!mixed);
        expandButton.setText(texts.get(expanded ? "preflight.accept.together" : "preflight.accept.each"));
        expandButton.setGraphic((expanded ? Icon.COLLAPSE : Icon.EXPAND).create());
        expandButton.setAccessibleText(expandButton.getText() + ": " + title);
        if (checkBoxes.size() > 1) {
            rows.getChildren().setAll(expanded ? new ArrayList<>(checkBoxes.values()) : List.of());
        }
    }
}
