// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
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

/** What has a width of its own has it whatever came before. */
@ExtendWith(HeadlessToolkit.class)
class SteadyWidthsTest {
    @Test
    void aTableThatWasNarrowLooksAsOneThatWasNot() {
        TableView<String> table = Ui.get(() -> table(100, 140, 82, 160));
        Pane room = new Pane(table);
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, room, 800, 300));
        assertEquals(List.of(100.0, 140.0, 82.0, 278.0), widths(stage, table, 600), "the last one has the rest");
        List<Double> narrow = widths(stage, table, 300);
        assertEquals(300, narrow.stream().mapToDouble(Double::doubleValue).sum(), "all are in sight");
        assertTrue(narrow.get(1) > narrow.get(0) && narrow.get(0) > narrow.get(2), narrow::toString);
        assertEquals(List.of(100.0, 140.0, 82.0, 278.0), widths(stage, table, 600));
        Ui.run(() -> table.resizeColumn(table.getColumns().get(1), 60));
        assertEquals(List.of(100.0, 200.0, 82.0, 218.0), widths(stage, table, 600), "a long name can be read");
        widths(stage, table, 300);
        assertEquals(List.of(100.0, 200.0, 82.0, 218.0), widths(stage, table, 600));
        Ui.run(stage::close);
    }

    @Test
    void aDropdownIsAsWideAsItsLongestChoiceAndNotAsItWasOnce() {
        ComboBox<Integer> numbers = Ui.get(() -> new Dropdown<>("numbers", "Numbers", "How many", "n"::repeat));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, new HBox(numbers), 800, 300));
        double few = width(stage, numbers, 2, 4);
        double many = width(stage, numbers, 2, 30);
        assertTrue(many > few + 100, () -> many + " after " + few);
        assertEquals(few, width(stage, numbers, 4, 2));
        Ui.run(stage::close);
    }

    private static double width(Stage stage, ComboBox<Integer> box, Integer... choices) {
        Ui.run(() -> {
            box.getItems().setAll(choices);
            box.setValue(choices[0]);
        });
        Screenshots.settle(stage);
        return Ui.get(box::getWidth);
    }

    private static List<Double> widths(Stage stage, TableView<String> table, double room) {
        Ui.run(() -> table.setPrefSize(room, 200));
        Screenshots.settle(stage);
        return Ui.get(
                () -> table.getColumns().stream().map(TableColumn::getWidth).toList());
    }

    private static TableView<String> table(double... preferred) {
        TableView<String> table = new TableView<>();
        table.setColumnResizePolicy(Widths::share);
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
