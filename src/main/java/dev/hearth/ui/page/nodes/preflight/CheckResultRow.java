// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.ui.control.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows one check across all nodes. Nodes with the same result are grouped, with per-node values on request. Failures
 * include the reason and the fix.
 */
public final class CheckResultRow extends VBox {
    private final PreflightViewModel.Group group;
    private final PreflightViewModel model;
    private final Texts texts;
    private final Label statusIcon = new Label();
    private final FlowPane chips = new FlowPane(12, 4);
    /** Held in a field and registered as a weak listener, because the draft outlives this view. */
    private final InvalidationListener draftListener = changed -> show();

    private boolean detailsShown;

    public CheckResultRow(PreflightViewModel.Group group, PreflightViewModel model, Texts texts) {
        this.group = group;
        this.model = model;
        this.texts = texts;
        setSpacing(6);
        getStyleClass().add("h-finding");
        String check = texts.get("check." + group.check());
        Label title = Labels.wrapping(check, "h-medium");
        title.setMinWidth(150);
        title.setPrefWidth(150);
        HBox.setHgrow(chips, Priority.ALWAYS);
        statusIcon.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(10, statusIcon, title, chips);
        header.setAlignment(Pos.TOP_LEFT);
        if (group.hasHiddenValues()) {
            Node button =
                    new CheckDetailsToggle("details-" + group.check().replace('.', '-'), check, texts, expanded -> {
                        detailsShown = expanded;
                        show();
                    });
            // Negative margins keep the button from making its line taller.
            HBox.setMargin(button, new Insets(-5, 0, -5, 0));
            header.getChildren().add(button);
        }
        getChildren().add(header);
        group.groupByProblem()
                .forEach(similar -> getChildren()
                        .add(new FindingDetailPane(similar, similar.size() == countChecked(), model, texts)));
        model.draftProperty().addListener(new WeakInvalidationListener(draftListener));
        show();
    }

    /** Returns the number of nodes that were checked, including those whose finding is shown under its cause. */
    private long countChecked() {
        return Math.max(
                group.findings().size(),
                model.allFindings().stream()
                        .filter(finding -> finding.check().equals(group.check()))
                        .count());
    }

    private void show() {
        FindingDisplayStatus.worst(group.findings(), model.decisions()).applyTo(statusIcon);
        chips.getChildren()
                .setAll(
                        detailsShown
                                ? group.findings().stream()
                                        .map(finding -> chip(
                                                FindingDetailPane.targetName(finding, texts), finding, finding.found()))
                                        .toList()
                                : group.groupByResult(model.decisions()).stream()
                                        .map(this::groupChip)
                                        .toList());
    }

    /**
     * Creates the chip (a small status label) for nodes with the same result. It includes the measured value if that is
     * the same on all of the nodes and no problem text already shows it.
     */
    private Label groupChip(List<Finding> findings) {
        Finding first = findings.getFirst();
        boolean same = first.problem() == null
                && findings.stream().allMatch(finding -> finding.found().equals(first.found()));
        boolean allNodes = findings.size() > 1 && findings.size() == countChecked();
        return chip(
                allNodes
                        ? texts.get("preflight.all.nodes", Map.of("count", String.valueOf(findings.size())))
                        : findings.stream()
                                .map(finding -> FindingDetailPane.targetName(finding, texts))
                                .collect(Collectors.joining(", ")),
                first,
                same ? first.found() : "");
    }

    private Label chip(String target, Finding finding, String found) {
        FindingDisplayStatus status = FindingDisplayStatus.of(finding, model.decisions());
        String statusText = status.text(texts);
        Label chip = Labels.singleLine(
                texts.get(
                        "preflight.chip",
                        Map.of("node", target, "word", found.isEmpty() || found.equals("-") ? statusText : found)),
                "h-small",
                "h-chip");
        status.applyTo(chip);
        chip.setAccessibleText(target + ": " + statusText + " " + found);
        return chip;
    }
}
