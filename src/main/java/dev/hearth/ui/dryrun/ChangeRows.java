// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.TextMetrics;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Builds the rows that list planned changes, grouped by target and component. */
public final class ChangeRows {
    /** Font size of the style class h-small, in pixels. */
    private static final double SMALL_FONT_SIZE = 12;

    private static final double FONT_SIZE = 14;

    private final ChangeLabels labels;
    private final double componentWidth;
    private final double verbWidth;
    private final Map<String, String> versions;

    /**
     * Creates the row builder.
     *
     * @param plan the plan whose component names determine the width of the first column
     */
    public ChangeRows(Plan plan, Texts texts) {
        this(plan, List.of(), texts);
    }

    /** Creates a row builder that shows the versions of these components below their names. */
    public ChangeRows(Plan plan, List<ComponentInfo> components, Texts texts) {
        this.labels = new ChangeLabels(texts);
        this.versions = components.stream()
                .collect(Collectors.toMap(component -> component.id().value(), ComponentInfo::version));
        this.componentWidth = TextMetrics.maxWidth(
                Stream.concat(
                                plan.steps().stream()
                                        .map(step ->
                                                labels.component(step.info().component())),
                                versions.values().stream())
                        .distinct()
                        .toList(),
                Fonts.TEXT,
                SMALL_FONT_SIZE);
        this.verbWidth = TextMetrics.maxWidth(
                Arrays.stream(PlannedChange.Verb.values()).map(labels::verb).toList(), Fonts.MEDIUM, FONT_SIZE);
    }

    /** Returns one section for each target. */
    public List<Node> of(DryRunResult result) {
        return result.changes().entrySet().stream()
                .map(each -> targetSection(each.getKey(), each.getValue()))
                .toList();
    }

    private Node targetSection(String target, Map<String, List<PlannedChange>> byComponent) {
        return new VBox(4, header(target), rows(byComponent));
    }

    /** Returns the icon and name of a target. */
    public HBox header(String target) {
        Icon icon = switch (target) {
            case "desktop" -> Icon.COMPUTER;
            case "repository" -> Icon.GIT;
            default -> labels.isNonNodeTarget(target) ? Icon.CLUSTER : Icon.NODE;
        };
        HBox header = new HBox(8, icon.create("h-accent"), Labels.singleLine(labels.target(target), "h-strong"));
        header.setAlignment(Pos.CENTER_LEFT);
        return header;
    }

    /** Returns the changes of one target, grouped by component. */
    public VBox rows(Map<String, List<PlannedChange>> byComponent) {
        VBox rows = new VBox(4);
        byComponent.forEach((component, changes) -> {
            VBox componentLabel = new VBox(1, Labels.singleLine(labels.component(component), "h-small", "h-muted"));
            Optional.ofNullable(versions.get(component))
                    .ifPresent(version ->
                            componentLabel.getChildren().add(Labels.singleLine(version, "h-small", "h-muted")));
            componentLabel.setMinWidth(componentWidth);
            componentLabel.setPrefWidth(componentWidth);
            VBox changeColumn = new VBox(3);
            changes.forEach(change -> changeColumn.getChildren().add(changeRow(change)));
            HBox.setHgrow(changeColumn, Priority.ALWAYS);
            HBox row = new HBox(12, componentLabel, changeColumn);
            row.getStyleClass().add("h-change-row");
            rows.getChildren().add(row);
        });
        return rows;
    }

    /** Returns one section for each target of the changes, which all belong to one component. */
    public List<Node> byTarget(List<PlannedChange> changes) {
        Map<String, VBox> sections = new LinkedHashMap<>();
        changes.forEach(change -> sections.computeIfAbsent(change.target(), target -> new VBox(3, header(target)))
                .getChildren()
                .add(changeRow(change)));
        return List.copyOf(sections.values());
    }

    private Node changeRow(PlannedChange change) {
        String verbText = labels.verb(change.verb());
        Label verb = Labels.singleLine(
                verbText, "h-medium", change.verb() == PlannedChange.Verb.REMOVE ? "h-failed" : "h-accent");
        verb.setMinWidth(verbWidth);
        Label subject = Labels.wrapping(labels.subject(change), "h-mono", "h-small", "h-subject");
        HBox.setHgrow(subject, Priority.ALWAYS);
        HBox row = new HBox(10, verb, subject);
        row.setAlignment(Pos.TOP_LEFT);
        row.setAccessibleText(verbText + " " + labels.subject(change));
        return row;
    }
}
