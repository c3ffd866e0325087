// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.port.Preflight.Finding;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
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

/**
 * One check over all nodes: nodes that fare the same stand together, with what was found on each for whoever asks; and
 * for those that do not pass, why and what to do.
 */
final class FindingGroup extends Column {
    private final PreflightViewModel.Group group;
    private final PreflightViewModel model;
    private final Texts texts;
    private final Label worst = new Label();
    private final FlowPane chips = new FlowPane(12, 4);
    /** Held here, because the draft outlives this view. */
    private final InvalidationListener follows = changed -> show();

    private boolean figures;

    FindingGroup(PreflightViewModel.Group group, PreflightViewModel model, Texts texts) {
        this.group = group;
        this.model = model;
        this.texts = texts;
        setSpacing(6);
        getStyleClass().add("h-finding");
        String check = texts.get("check." + group.check());
        Label title = Words.of(check, "h-medium");
        title.setMinWidth(150);
        title.setPrefWidth(150);
        HBox.setHgrow(chips, Priority.ALWAYS);
        worst.setMinWidth(USE_PREF_SIZE);
        HBox head = new HBox(10, worst, title, chips);
        head.setAlignment(Pos.TOP_LEFT);
        if (group.hides()) {
            Node button = new FiguresButton("figures-" + group.check().replace('.', '-'), check, texts, wanted -> {
                figures = wanted;
                show();
            });
            // Higher than the line that it stands in.
            HBox.setMargin(button, new Insets(-5, 0, -5, 0));
            head.getChildren().add(button);
        }
        getChildren().add(head);
        group.alike()
                .forEach(alike -> getChildren()
                        .add(new FindingDetail(
                                alike, alike.size() == group.findings().size(), model, texts)));
        model.draftProperty().addListener(new WeakInvalidationListener(follows));
        show();
    }

    private void show() {
        Standing.worst(group.findings(), model.decisions()).on(worst);
        chips.getChildren()
                .setAll(
                        figures
                                ? group.findings().stream()
                                        .map(finding ->
                                                chip(FindingDetail.who(finding, texts), finding, finding.found()))
                                        .toList()
                                : group.together(model.decisions()).stream()
                                        .map(this::together)
                                        .toList());
    }

    /**
     * Nodes that fare the same; what was found is said when it is the same on all of them, and no sentence follows that
     * says it.
     */
    private Label together(List<Finding> findings) {
        Finding first = findings.getFirst();
        boolean same = first.problem() == null
                && findings.stream().allMatch(finding -> finding.found().equals(first.found()));
        boolean all = findings.size() > 1 && findings.size() == group.findings().size();
        return chip(
                all
                        ? texts.get("preflight.all.nodes", Map.of("count", String.valueOf(findings.size())))
                        : findings.stream()
                                .map(finding -> FindingDetail.who(finding, texts))
                                .collect(Collectors.joining(", ")),
                first,
                same ? first.found() : "");
    }

    private Label chip(String who, Finding finding, String found) {
        Standing standing = Standing.of(finding, model.decisions());
        String word = standing.word(texts);
        Label chip = Words.line(
                texts.get(
                        "preflight.chip",
                        Map.of("node", who, "word", found.isEmpty() || found.equals("-") ? word : found)),
                "h-small",
                "h-chip");
        standing.on(chip);
        chip.setAccessibleText(who + ": " + word + " " + found);
        return chip;
    }
}
