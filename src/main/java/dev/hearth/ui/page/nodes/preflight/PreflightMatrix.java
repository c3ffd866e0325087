// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ScrollIntoView;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.fx.TextMetrics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.css.PseudoClass;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows every check on every node as an icon and a word, or as icons with a legend if space is short. A finding is a
 * button that expands its explanation and actions below its row.
 */
public final class PreflightMatrix extends GridPane {
    private static final PseudoClass OPEN = PseudoClass.getPseudoClass("open");
    /** The font size of the style class h-small, and a cell's width beyond its text, in pixels. */
    private static final double FONT_SIZE = 12;

    private static final double CELL_PADDING = 36;
    /** The width of an icon-only cell and the minimum width of a wrapped check name, in pixels. */
    private static final double ICON_CELL_WIDTH = 31;

    private static final double MIN_NAME_WIDTH = 90;
    /** Maximum height of a rotated node name. */
    private static final double MAX_HEADER_HEIGHT = 96;

    private final PreflightViewModel model;
    private final Texts texts;
    private final Map<Finding, Labeled> cells = new LinkedHashMap<>();
    /** The width that fits every status text, by node header. */
    private final Map<Label, Double> columnWidths = new LinkedHashMap<>();

    private final ColumnConstraints nameColumn = new ColumnConstraints();
    private final FlowPane legend = new FlowPane(12, 2);
    /** Held in a field and registered as a weak listener, because the draft outlives this view. */
    private final InvalidationListener draftListener = changed -> show();

    private Optional<Finding> expanded = Optional.empty();
    private Optional<Node> detail = Optional.empty();

    /**
     * Creates the matrix.
     *
     * @param groups the checks, most severe first
     */
    public PreflightMatrix(List<PreflightViewModel.Group> groups, PreflightViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        setId("preflight-matrix");
        getStyleClass().add("h-matrix");
        List<Finding> findings =
                groups.stream().flatMap(group -> group.findings().stream()).toList();
        add(styled(Labels.wrapping(texts.get("preflight.matrix.check"), "h-strong")), 0, 0);
        // The column for cluster-wide findings comes last.
        List<String> nodes = Stream.concat(
                        findings.stream()
                                .map(Finding::node)
                                .filter(node -> !node.isEmpty())
                                .sorted(),
                        findings.stream().map(Finding::node).filter(String::isEmpty))
                .distinct()
                .toList();
        for (String node : nodes) {
            Label header =
                    styled(Labels.singleLine(node.isEmpty() ? texts.get("preflight.cluster") : node, "h-strong"));
            columnWidths.put(
                    header,
                    columnWidth(findings.stream()
                            .filter(finding -> finding.node().equals(node))
                            .toList()));
            // Wrap the header in a Group, whose layout bounds account for the rotation.
            add(new Group(header), columnWidths.size(), 0);
        }
        // Leave a grid row below each check for the expanded detail.
        for (int index = 0; index < groups.size(); index++) {
            add(styled(Labels.wrapping(texts.get("check." + groups.get(index).check()))), 0, 1 + 2 * index);
            for (Finding finding : groups.get(index).findings()) {
                add(cell(finding), 1 + nodes.indexOf(finding.node()), 1 + 2 * index);
            }
        }
        legend.getStyleClass().add("h-matrix-legend");
        legend.managedProperty().bind(legend.visibleProperty());
        add(legend, 0, 1 + 2 * groups.size(), REMAINING, 1);
        double nameWidth = TextMetrics.maxWidth(
                        groups.stream()
                                .map(group -> texts.get("check." + group.check()))
                                .toList(),
                        Fonts.TEXT,
                        FONT_SIZE)
                + CELL_PADDING / 2;
        double fullWidth = nameWidth
                + columnWidths.values().stream().mapToDouble(width -> width).sum();
        widthProperty()
                .subscribe(width -> setCompact(width.doubleValue() > 0 && width.doubleValue() < fullWidth, nameWidth));
        model.draftProperty().addListener(new WeakInvalidationListener(draftListener));
        show();
    }

    /** The matrix can shrink to icon-only cells. */
    @Override
    protected double computeMinWidth(double height) {
        return MIN_NAME_WIDTH + columnWidths.size() * ICON_CELL_WIDTH;
    }

    private void setCompact(boolean compact, double nameWidth) {
        nameColumn.setMinWidth(compact ? MIN_NAME_WIDTH : nameWidth);
        nameColumn.setHgrow(compact ? Priority.ALWAYS : Priority.NEVER);
        getColumnConstraints().setAll(nameColumn);
        columnWidths.forEach((header, width) -> {
            header.setRotate(compact ? -90 : 0);
            header.setMaxWidth(compact ? MAX_HEADER_HEIGHT : width);
            getColumnConstraints().add(new ColumnConstraints(compact ? ICON_CELL_WIDTH : width));
        });
        // A filler column takes the remaining width, for content that spans all columns.
        ColumnConstraints filler = new ColumnConstraints();
        filler.setHgrow(compact ? Priority.NEVER : Priority.ALWAYS);
        getColumnConstraints().add(filler);
        cells.values()
                .forEach(cell -> cell.setContentDisplay(compact ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT));
        legend.setVisible(compact);
    }

    private void show() {
        cells.forEach(this::show);
        legend.getChildren()
                .setAll(cells.keySet().stream()
                        .map(finding -> FindingDisplayStatus.of(finding, model.decisions()))
                        .distinct()
                        .sorted()
                        .map(status -> {
                            Label legendEntry = Labels.singleLine(status.text(texts), "h-small");
                            status.applyTo(legendEntry);
                            return legendEntry;
                        })
                        .toList());
    }

    /** Returns a width that fits every status text that the column may show. */
    private double columnWidth(List<Finding> column) {
        Stream<String> statusTexts = column.stream()
                .flatMap(finding -> Stream.of(
                        FindingDisplayStatus.of(finding, PreflightDecisions.NONE),
                        finding.offers().isEmpty() ? FindingDisplayStatus.OK : FindingDisplayStatus.FIX_SELECTED))
                .distinct()
                .map(status -> status.text(texts));
        return TextMetrics.maxWidth(
                        Stream.concat(statusTexts, Stream.of(FindingDetailPane.targetName(column.getFirst(), texts)))
                                .toList(),
                        Fonts.TEXT,
                        FONT_SIZE)
                + CELL_PADDING;
    }

    private static <T extends Labeled> T styled(T cell) {
        cell.getStyleClass().addAll("h-small", "h-matrix-cell");
        return cell;
    }

    private Labeled cell(Finding finding) {
        Labeled cell = new Label();
        if (finding.problem() != null) {
            Button button = new Button();
            button.setId("finding-" + finding.id().replace('/', '-').replace('.', '-'));
            button.setAccessibleHelp(texts.get("preflight.matrix.help"));
            button.setOnAction(event -> toggleDetail(finding));
            cell = button;
        }
        LazyTooltip.install(cell, cell::getAccessibleText);
        cells.put(finding, cell);
        return styled(cell);
    }

    private void show(Finding finding, Labeled cell) {
        FindingDisplayStatus status = FindingDisplayStatus.of(finding, model.decisions());
        status.applyTo(cell);
        cell.setText(status.text(texts));
        cell.setAccessibleText(texts.get(
                        "preflight.matrix.cell",
                        Map.of(
                                "node",
                                FindingDetailPane.targetName(finding, texts),
                                "check",
                                texts.get("check." + finding.check()),
                                "word",
                                cell.getText(),
                                "found",
                                finding.found()))
                .strip());
    }

    /** Expands a finding and collapses the previous one. Selecting the expanded finding collapses it. */
    private void toggleDetail(Finding finding) {
        expanded.map(cells::get).ifPresent(before -> before.pseudoClassStateChanged(OPEN, false));
        detail.ifPresent(getChildren()::remove);
        expanded = expanded.filter(finding::equals).isPresent() ? Optional.empty() : Optional.of(finding);
        detail = expanded.map(this::createDetail);
        detail.ifPresent(pane -> {
            Labeled cell = Objects.requireNonNull(cells.get(finding));
            cell.pseudoClassStateChanged(OPEN, true);
            add(pane, 0, getRowIndex(cell) + 1, REMAINING, 1);
            getScene().getRoot().applyCss();
            getScene().getRoot().layout();
            ScrollIntoView.reveal(pane);
        });
    }

    private VBox createDetail(Finding finding) {
        String title = Optional.ofNullable(finding.problem())
                .map(problem -> ProblemText.of(problem, texts).title())
                .orElse("");
        VBox pane = new VBox(
                4, Labels.wrapping(title, "h-medium"), new FindingDetailPane(List.of(finding), false, model, texts));
        pane.setId("preflight-matrix-detail");
        pane.getStyleClass().add("h-matrix-detail");
        return pane;
    }
}
