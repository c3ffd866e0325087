// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.preflight.CheckStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows one row per machine, with a check box that makes it a node. Rows are updated in place and keep the focus. */
final class MachineTable extends VBox {
    /** The height, in pixels, above which the rows scroll, so that the findings stay in view. */
    private static final double MAX_ROWS_HEIGHT = 7.5 * 38;

    private static final List<String> ROLES = List.of("server", "agent");

    private final NodesViewModel model;
    private final Texts texts;
    private final IntConsumer editor;
    private final VBox rowBox = new VBox();
    private final Label placeholder = Labels.wrapping("", "h-muted", "nodes-placeholder");
    private final Map<String, Row> rows = new LinkedHashMap<>();

    /** @param editor opens the settings of the node at an index */
    MachineTable(NodesViewModel model, IntConsumer editor) {
        this.model = model;
        this.texts = model.context().texts();
        this.editor = editor;
        setId("node-table");
        getStyleClass().addAll("h-card", "nodes-table");
        HBox header = layOut(
                new Region(),
                heading("name"),
                heading("address"),
                heading("machine"),
                heading("role"),
                heading("checks"),
                new Region());
        header.getStyleClass().add("nodes-header");
        UncachedScrollPane scroll = UncachedScrollPane.of(rowBox);
        scroll.setFocusTraversable(false);
        scroll.setMaxHeight(MAX_ROWS_HEIGHT);
        scroll.minHeightProperty()
                .bind(rowBox.heightProperty().map(height -> Math.min(height.doubleValue(), MAX_ROWS_HEIGHT)));
        scroll.prefHeightProperty().bind(scroll.minHeightProperty());
        placeholder.managedProperty().bind(placeholder.visibleProperty());
        getChildren().addAll(header, scroll, placeholder);
    }

    void update() {
        Map<String, Row> previous = new HashMap<>(rows);
        rows.clear();
        for (MachineList.Machine machine : model.machines()) {
            // A plan file may have nodes without an address, or two with the same one.
            String key = machine.address().isEmpty() || rows.containsKey(machine.address())
                    ? "node-" + machine.index()
                    : machine.address();
            rows.put(
                    key,
                    Optional.ofNullable(previous.get(key))
                            .orElseGet(() -> new Row(key, machine))
                            .show(machine));
        }
        List<HBox> boxes = rows.values().stream().map(row -> row.box).toList();
        rowBox.getChildren().retainAll(boxes);
        for (int index = 0; index < boxes.size(); index++) {
            if (rowBox.getChildren().indexOf(boxes.get(index)) != index) {
                rowBox.getChildren().remove(boxes.get(index));
                rowBox.getChildren().add(index, boxes.get(index));
            }
        }
        MachineDiscovery.State discovery = model.discovery().stateProperty().get();
        placeholder.setVisible(rows.isEmpty());
        placeholder.setText(texts.get(
                discovery.scanning() ? "nodes.scanning" : discovery.offline() ? "nodes.none" : "nodes.none.help"));
    }

    /** Focuses the first check box, and returns false if there is none. */
    boolean focusFirst() {
        rows.values().stream().findFirst().ifPresent(row -> row.checkBox.requestFocus());
        return !rows.isEmpty();
    }

    private Label heading(String column) {
        return Labels.singleLine(texts.get("nodes.column." + column), "h-small", "h-muted", "h-medium");
    }

    /** Gives the cells the style classes that set the widths of their columns. */
    private static HBox layOut(Region... cells) {
        List<String> columns = List.of("select", "name", "address", "machine", "role", "checks", "edit");
        HBox row = new HBox();
        for (int index = 0; index < cells.length; index++) {
            HBox cell = new HBox(cells[index]);
            cell.getStyleClass().addAll("nodes-cell", "nodes-cell-" + columns.get(index));
            HBox.setHgrow(cell, columns.get(index).equals("machine") ? Priority.ALWAYS : Priority.NEVER);
            row.getChildren().add(cell);
        }
        row.getStyleClass().add("nodes-row");
        return row;
    }

    private final class Row {
        private final CheckBox checkBox = new CheckBox();
        private final Label name = Labels.wrapping("");
        private final Label address = Labels.wrapping("", "h-mono");
        private final Label description = Labels.wrapping("");
        private final MenuButton role = new MenuButton();
        private final Label status = Labels.wrapping("");
        private final Button edit;
        private final HBox box;
        private MachineList.Machine machine;

        Row(String key, MachineList.Machine initial) {
            machine = initial;
            String id = key.replace('.', '-');
            checkBox.setId("machine-" + id);
            checkBox.setOnAction(_ -> model.setSelected(machine, checkBox.isSelected()));
            Buttons.withHelp(checkBox, texts.get("help.machine"));
            role.setId("role-" + id);
            role.getStyleClass().add(Styles.FLAT);
            role.setAccessibleHelp(texts.get("help.role"));
            for (String value : ROLES) {
                MenuItem item = new MenuItem(texts.get("nodes.role." + value + ".long"));
                item.setOnAction(_ -> model.selection().setRole(machine.index(), value));
                role.getItems().add(item);
            }
            status.setId("status-" + id);
            edit = Buttons.iconOnly(
                    "edit-" + id, Icon.WOULD_CHANGE, texts.get("nodes.edit"), () -> editor.accept(machine.index()));
            box = layOut(checkBox, name, address, description, role, status, edit);
            // Most of the row extends the check box, which is a small target.
            box.getChildren()
                    .subList(1, 4)
                    .forEach(cell -> cell.setOnMouseClicked(_ -> {
                        checkBox.requestFocus();
                        if (!machine.isSelected()) {
                            checkBox.fire();
                        }
                    }));
        }

        Row show(MachineList.Machine current) {
            machine = current;
            boolean selected = current.isSelected();
            String title = (current.name() + " " + current.address()).strip();
            checkBox.setSelected(selected);
            name.setText(current.name());
            name.getStyleClass().setAll("label", selected ? "h-strong" : "h-muted");
            address.setText(current.address().isEmpty() ? "–" : current.address());
            description.setText(current.description());
            description.getStyleClass().setAll("label", selected ? "nodes-description" : "h-muted");
            Stream.of(role, status, edit).forEach(control -> control.setVisible(selected));
            role.setText(selected ? texts.get("nodes.role." + current.role()) : "");
            role.setAccessibleText(texts.get("nodes.column.role") + ", " + title + ": " + role.getText());
            edit.setAccessibleText(texts.get("nodes.edit") + ": " + title);
            showStatus(current.status());
            checkBox.setAccessibleText(Stream.of(title, current.description(), selected ? status.getText() : "")
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(", ")));
            return this;
        }

        private void showStatus(CheckStatus checks) {
            String text = texts.get("nodes.status." + EnumIds.of(checks.kind()), Map.of("count", checks.count()));
            if (!text.equals(status.getText())) {
                status.setText(text);
                switch (checks.kind()) {
                    case NOT_CHECKED -> styleStatus(Icon.NOT_CHECKED, "h-muted");
                    case NEEDS_LOGIN -> styleStatus(Icon.LOCK, "h-muted");
                    case NEEDS_HOST_KEY -> styleStatus(Icon.KEY, "h-running");
                    case CHECKING -> styleStatus(Icon.RUNNING, "h-running");
                    case READY -> styleStatus(Icon.OK, "h-done");
                    case WARNINGS -> styleStatus(Icon.WARNING, "h-warn");
                    case PROBLEMS -> styleStatus(Icon.ERROR, "h-failed");
                }
            }
        }

        private void styleStatus(Icon icon, String style) {
            status.setGraphic(icon.create(style));
            status.getStyleClass().setAll("label", "h-medium", style);
        }
    }
}
