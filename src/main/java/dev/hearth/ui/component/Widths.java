// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/**
 * A table's widths: each column has what it prefers, the last one also the rest, and all of them less where there is no
 * room. The toolkit's own ways go on from the widths that there were before, so that a table which was narrow once
 * looks otherwise for good.
 */
public final class Widths {
    private Widths() {}

    /**
     * To be given to {@link TableView#setColumnResizePolicy}. What the user drags is what a column prefers from then
     * on.
     */
    public static boolean share(TableView.ResizeFeatures<?> asked) {
        return spread(asked);
    }

    private static <S> boolean spread(TableView.ResizeFeatures<S> asked) {
        List<TableColumn<S, ?>> columns = asked.getTable().getVisibleLeafColumns();
        double room = asked.getContentWidth();
        if (room <= 0 || columns.isEmpty()) {
            return false;
        }
        TableColumn<S, ?> dragged = asked.getColumn();
        if (dragged != null) {
            dragged.setPrefWidth(
                    Math.max(dragged.getMinWidth(), dragged.getPrefWidth() + asked.getDelta() / scale(columns, room)));
        }
        double scale = scale(columns, room);
        double left = room;
        for (TableColumn<S, ?> column : columns.subList(0, columns.size() - 1)) {
            asked.setColumnWidth(column, Math.floor(column.getPrefWidth() * scale));
            left -= column.getWidth();
        }
        asked.setColumnWidth(columns.getLast(), left);
        return true;
    }

    /** 1 where all have what they prefer. */
    private static <S> double scale(List<TableColumn<S, ?>> columns, double room) {
        return Math.min(
                1,
                room / columns.stream().mapToDouble(TableColumn::getPrefWidth).sum());
    }
}
