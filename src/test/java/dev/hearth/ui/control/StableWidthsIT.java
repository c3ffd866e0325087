// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that the widths of controls do not depend on their earlier sizes. */
@ExtendWith(HeadlessToolkit.class)
class StableWidthsIT {
    @Test
    void tableRestoresColumnWidthsAfterBeingNarrow() {
        TableView<String> table = Fx.get(() -> table(100, 140, 82, 160));
        Pane container = new Pane(table);
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, container, 800, 300));
        assertEquals(
                List.of(100.0, 140.0, 82.0, 278.0),
                widths(stage, table, 600),
                "the last column takes the remaining width");
        List<Double> narrow = widths(stage, table, 300);
        assertEquals(300, narrow.stream().mapToDouble(Double::doubleValue).sum(), "all columns are visible");
        assertTrue(narrow.get(1) > narrow.get(0) && narrow.get(0) > narrow.get(2), narrow::toString);
        assertEquals(List.of(100.0, 140.0, 82.0, 278.0), widths(stage, table, 600));
        Fx.run(() -> table.resizeColumn(table.getColumns().get(1), 60));
        assertEquals(
                List.of(100.0, 200.0, 82.0, 218.0),
                widths(stage, table, 600),
                "a column widened by the user keeps its width");
        widths(stage, table, 300);
        assertEquals(List.of(100.0, 200.0, 82.0, 218.0), widths(stage, table, 600));
        Fx.run(stage::close);
    }

    @Test
    void dropdownWidthFollowsCurrentLongestItem() {
        ComboBox<Integer> numbers = Fx.get(() -> new Dropdown<>("numbers", "Numbers", "How many", "n"::repeat));
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, new HBox(numbers), 800, 300));
        double few = width(stage, numbers, 2, 4);
        double many = width(stage, numbers, 2, 30);
        assertTrue(many > few + 100, () -> many + " after " + few);
        assertEquals(few, width(stage, numbers, 4, 2));
        Fx.run(stage::close);
    }

    private static double width(Stage stage, ComboBox<Integer> box, Integer... choices) {
        Fx.run(() -> {
            box.getItems().setAll(choices);
            box.setValue(choices[0]);
        });
        Screenshots.settle(stage);
        return Fx.get(box::getWidth);
    }

    private static List<Double> widths(Stage stage, TableView<String> table, double tableWidth) {
        Fx.run(() -> table.setPrefSize(tableWidth, 200));
        Screenshots.settle(stage);
        return Fx.get(
                () -> table.getColumns().stream().map(TableColumn::getWidth).toList());
    }

    private static TableView<String> table(double... preferred) {
        TableView<String> table = new TableView<>();
        table.setColumnResizePolicy(ColumnResizePolicy::resize);
        table.setStyle("-fx-padding: 0; -fx-background-insets: 0; -fx-border-width: 0");
        for (double width : preferred) {
            TableColumn<String, String> column = new TableColumn<>("");
            column.setPrefWidth(width);
            column.setCellValueFactory(row -> new SimpleStringProperty(row.getValue()));
            table.getColumns().add(column);
        }
        return table;
    }
}
