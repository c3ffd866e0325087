// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/**
 * A table resize policy that gives each column its preferred width and the last column the remainder, and shrinks all
 * columns if space is short. The standard policies start from the previous widths, so a table that was once narrow
 * never regains its layout.
 */
public final class ColumnResizePolicy {
    private ColumnResizePolicy() {}

    /**
     * The callback for {@link TableView#setColumnResizePolicy}. A width that the user drags becomes the column's
     * preferred width.
     */
    public static boolean resize(TableView.ResizeFeatures<?> features) {
        return distribute(features);
    }

    private static <S> boolean distribute(TableView.ResizeFeatures<S> features) {
        List<TableColumn<S, ?>> columns = features.getTable().getVisibleLeafColumns();
        double available = features.getContentWidth();
        if (available <= 0 || columns.isEmpty()) {
            return false;
        }
        TableColumn<S, ?> dragged = features.getColumn();
        if (dragged != null) {
            dragged.setPrefWidth(Math.max(
                    dragged.getMinWidth(), dragged.getPrefWidth() + features.getDelta() / scale(columns, available)));
        }
        double scale = scale(columns, available);
        double remaining = available;
        for (TableColumn<S, ?> column : columns.subList(0, columns.size() - 1)) {
            features.setColumnWidth(column, Math.floor(column.getPrefWidth() * scale));
            remaining -= column.getWidth();
        }
        features.setColumnWidth(columns.getLast(), remaining);
        return true;
    }

    /** Returns the shrink factor, which is 1 if all columns fit. */
    private static <S> double scale(List<TableColumn<S, ?>> columns, double available) {
        return Math.min(
                1,
                available
                        / columns.stream()
                                .mapToDouble(TableColumn::getPrefWidth)
                                .sum());
    }
}
