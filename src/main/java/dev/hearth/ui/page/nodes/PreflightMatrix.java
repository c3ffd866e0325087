// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.Decisions;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.InSight;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Ruler;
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
 * Every check on every node, each as a picture and a word; where there is no room for that, as a picture alone, and
 * what these mean is said below. A finding is a button: under its row it says what it is about and what can be done.
 */
final class PreflightMatrix extends GridPane {
    private static final PseudoClass OPEN = PseudoClass.getPseudoClass("open");
    /** Of the style class h-small, in pixels; and what is in a cell beside its word. */
    private static final double SMALL = 12;

    private static final double BESIDE = 36;
    /** A cell with a picture alone, in pixels; and the least for a check's name, in several lines. */
    private static final double PICTURE = 31;

    private static final double NAME = 90;
    /** Of a node's name that stands upright. */
    private static final double HIGHEST = 96;

    private final PreflightViewModel model;
    private final Texts texts;
    private final Map<Finding, Labeled> cells = new LinkedHashMap<>();
    /** Wide enough for every word, by node. */
    private final Map<Label, Double> columns = new LinkedHashMap<>();

    private final ColumnConstraints names = new ColumnConstraints();
    private final FlowPane legend = new FlowPane(12, 2);
    /** Held here, because the draft outlives this view. */
    private final InvalidationListener follows = changed -> show();

    private Optional<Finding> open = Optional.empty();
    private Optional<Node> detail = Optional.empty();

    /** @param groups the checks, what matters first */
    PreflightMatrix(List<PreflightViewModel.Group> groups, PreflightViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        setId("preflight-matrix");
        getStyleClass().add("h-matrix");
        List<Finding> all =
                groups.stream().flatMap(group -> group.findings().stream()).toList();
        add(styled(Words.of(texts.get("preflight.matrix.check"), "h-strong")), 0, 0);
        // What concerns the cluster comes last.
        List<String> nodes = Stream.concat(
                        all.stream()
                                .map(Finding::node)
                                .filter(node -> !node.isEmpty())
                                .sorted(),
                        all.stream().map(Finding::node).filter(String::isEmpty))
                .distinct()
                .toList();
        for (String node : nodes) {
            Label head = styled(Words.line(node.isEmpty() ? texts.get("preflight.cluster") : node, "h-strong"));
            columns.put(
                    head,
                    width(all.stream()
                            .filter(finding -> finding.node().equals(node))
                            .toList()));
            // A group is as large as what is turned in it.
            add(new Group(head), columns.size(), 0);
        }
        // Under each row is room for what is unfolded.
        for (int at = 0; at < groups.size(); at++) {
            add(styled(Words.of(texts.get("check." + groups.get(at).check()))), 0, 1 + 2 * at);
            for (Finding finding : groups.get(at).findings()) {
                add(cell(finding), 1 + nodes.indexOf(finding.node()), 1 + 2 * at);
            }
        }
        legend.getStyleClass().add("h-matrix-legend");
        legend.managedProperty().bind(legend.visibleProperty());
        add(legend, 0, 1 + 2 * groups.size(), REMAINING, 1);
        double wide = Ruler.widest(
                        groups.stream()
                                .map(group -> texts.get("check." + group.check()))
                                .toList(),
                        Fonts.TEXT,
                        SMALL)
                + BESIDE / 2;
        double enough =
                wide + columns.values().stream().mapToDouble(width -> width).sum();
        widthProperty().subscribe(width -> fold(width.doubleValue() > 0 && width.doubleValue() < enough, wide));
        model.draftProperty().addListener(new WeakInvalidationListener(follows));
        show();
    }

    /** It gives way down to its pictures. */
    @Override
    protected double computeMinWidth(double height) {
        return NAME + columns.size() * PICTURE;
    }

    private void fold(boolean folded, double wide) {
        names.setMinWidth(folded ? NAME : wide);
        names.setHgrow(folded ? Priority.ALWAYS : Priority.NEVER);
        getColumnConstraints().setAll(names);
        columns.forEach((head, width) -> {
            head.setRotate(folded ? -90 : 0);
            head.setMaxWidth(folded ? HIGHEST : width);
            getColumnConstraints().add(new ColumnConstraints(folded ? PICTURE : width));
        });
        // What is left over, which is for whatever goes across.
        ColumnConstraints rest = new ColumnConstraints();
        rest.setHgrow(folded ? Priority.NEVER : Priority.ALWAYS);
        getColumnConstraints().add(rest);
        cells.values()
                .forEach(cell -> cell.setContentDisplay(folded ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT));
        legend.setVisible(folded);
    }

    private void show() {
        cells.forEach(this::show);
        legend.getChildren()
                .setAll(cells.keySet().stream()
                        .map(finding -> Standing.of(finding, model.decisions()))
                        .distinct()
                        .sorted()
                        .map(standing -> {
                            Label meaning = Words.line(standing.word(texts), "h-small");
                            standing.on(meaning);
                            return meaning;
                        })
                        .toList());
    }

    /** Room for every word that may come to stand there. */
    private double width(List<Finding> column) {
        Stream<String> words = column.stream()
                .flatMap(finding -> Stream.of(
                        Standing.of(finding, Decisions.NONE),
                        finding.offers().isEmpty() ? Standing.OK : Standing.MENDED))
                .distinct()
                .map(standing -> standing.word(texts));
        return Ruler.widest(
                        Stream.concat(words, Stream.of(FindingDetail.who(column.getFirst(), texts)))
                                .toList(),
                        Fonts.TEXT,
                        SMALL)
                + BESIDE;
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
            button.setOnAction(event -> unfold(finding));
            cell = button;
        }
        Hint.on(cell, cell::getAccessibleText);
        cells.put(finding, cell);
        return styled(cell);
    }

    private void show(Finding finding, Labeled cell) {
        Standing standing = Standing.of(finding, model.decisions());
        standing.on(cell);
        cell.setText(standing.word(texts));
        cell.setAccessibleText(texts.get(
                        "preflight.matrix.cell",
                        Map.of(
                                "node",
                                FindingDetail.who(finding, texts),
                                "check",
                                texts.get("check." + finding.check()),
                                "word",
                                cell.getText(),
                                "found",
                                finding.found()))
                .strip());
    }

    /** One at a time; the same again folds it. */
    private void unfold(Finding finding) {
        open.map(cells::get).ifPresent(before -> before.pseudoClassStateChanged(OPEN, false));
        detail.ifPresent(getChildren()::remove);
        open = open.filter(finding::equals).isPresent() ? Optional.empty() : Optional.of(finding);
        detail = open.map(this::detail);
        detail.ifPresent(under -> {
            Labeled cell = Objects.requireNonNull(cells.get(finding));
            cell.pseudoClassStateChanged(OPEN, true);
            add(under, 0, getRowIndex(cell) + 1, REMAINING, 1);
            getScene().getRoot().applyCss();
            getScene().getRoot().layout();
            InSight.bring(under);
        });
    }

    private VBox detail(Finding finding) {
        String title = Optional.ofNullable(finding.problem())
                .map(problem -> ProblemText.of(problem, texts).title())
                .orElse("");
        VBox under =
                new Column(4, Words.of(title, "h-medium"), new FindingDetail(List.of(finding), false, model, texts));
        under.setId("preflight-matrix-detail");
        under.getStyleClass().add("h-matrix-detail");
        return under;
    }
}
