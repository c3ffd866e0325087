// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.TextMetrics;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** A column of labeled values. Hidden while it has none. */
final class SummaryGrid extends GridPane {
    /** The font size of the style class h-small, in pixels. */
    private static final double LABEL_FONT_SIZE = 12;

    private final Texts texts;
    private final String keyPrefix;
    private final ColumnConstraints labels = new ColumnConstraints();
    private final DoubleProperty labelWidth = new SimpleDoubleProperty();
    private List<PlatformSummary.Row> shown = List.of();

    /**
     * Creates the grid.
     *
     * @param keyPrefix precedes a row's key in the text key of its label
     */
    SummaryGrid(String keyPrefix, Texts texts) {
        super(10, 4);
        this.keyPrefix = keyPrefix;
        this.texts = texts;
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        getColumnConstraints().addAll(labels, values);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Makes the label column at least as wide as that of another grid, so that stacked grids line up. */
    void alignValuesWith(Optional<SummaryGrid> other) {
        labels.minWidthProperty().unbind();
        other.ifPresentOrElse(
                grid -> labels.minWidthProperty().bind(grid.labelWidth), () -> labels.setMinWidth(USE_COMPUTED_SIZE));
    }

    void show(List<PlatformSummary.Row> rows) {
        if (rows.equals(shown)) {
            return;
        }
        shown = rows;
        getChildren().clear();
        for (int i = 0; i < rows.size(); i++) {
            Label name = Labels.singleLine(texts.get(keyPrefix + rows.get(i).key()), "h-small", "h-muted");
            name.setMinWidth(USE_PREF_SIZE);
            Label value = Labels.wrapping(rows.get(i).text(), "h-small");
            value.setId("review-" + rows.get(i).key());
            value.setMinWidth(0);
            GridPane.setValignment(name, VPos.TOP);
            addRow(i, name, value);
        }
        labelWidth.set(TextMetrics.maxWidth(
                rows.stream().map(row -> texts.get(keyPrefix + row.key())).toList(), Fonts.TEXT, LABEL_FONT_SIZE));
        setVisible(!rows.isEmpty());
    }
}
