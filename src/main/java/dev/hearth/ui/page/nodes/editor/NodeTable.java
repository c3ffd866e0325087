// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.ColumnResizePolicy;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.page.nodes.ssh.NodeConnectionStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableMap;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.cell.ChoiceBoxTableCell;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/**
 * Lists all nodes, one per row, with the resources that the preflight checks found. Name, host and role can be edited
 * in place by double-clicking, and the host also with F2. The selected node is shown in the editor.
 */
public final class NodeTable extends TableView<Node> {
    /** Table widths in pixels above which the optional columns are shown. */
    private static final Map<String, Double> MIN_TABLE_WIDTHS = Map.of(
            "nodes-column-role", 420.0,
            "nodes-column-cpu", 540.0,
            "nodes-column-ram", 540.0,
            "nodes-column-disk", 540.0,
            "nodes-column-ssh", 700.0);

    /**
     * Must not be 80. JavaFX treats its default width as unset and measures every cell as soon as the table is in a
     * window.
     */
    private static final double NARROW_COLUMN_WIDTH = 82;

    private final NodesViewModel model;
    private final Texts texts;
    /** Connection statuses by node name. */
    private final ObservableValue<Map<String, NodeConnectionStatus>> connections;

    private boolean updating;

    public NodeTable(NodesViewModel model, DraftModel draft, Texts texts) {
        this.model = model;
        this.texts = texts;
        ObservableMap<String, NodeConnectionStatus> states = model.connections().states();
        connections = DelayedBusyIndicator.of(
                Bindings.createObjectBinding(() -> Map.copyOf(states), states),
                source -> source.containsValue(NodeConnectionStatus.of(NodeConnectionStatus.State.TESTING)),
                Map.of());
        setId("node-table");
        setAccessibleText(texts.get("nodes.table"));
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE);
        setPlaceholder(new Label(texts.get("nodes.none")));
        setColumnResizePolicy(ColumnResizePolicy::resize);
        setEditable(true);
        setAccessibleHelp(texts.get("nodes.table.help"));
        getColumns().add(editableColumn("name", NARROW_COLUMN_WIDTH, "h-strong", Node::name));
        TableColumn<Node, Node> host = editableColumn("host", 124, "h-mono", Node::host);
        getColumns().add(host);
        getColumns().add(roleColumn());
        getColumns().add(resourceColumn("cpu", 48, "res.cpu"));
        getColumns().add(resourceColumn("ram", 68, "res.mem"));
        getColumns().add(resourceColumn("disk", 84, "res.disk"));
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.F2 && getEditingCell() == null) {
                edit(getSelectionModel().getSelectedIndex(), host);
                event.consume();
            }
        });
        // Deferred, because the table is still ending the edit or changing its selection.
        editingCellProperty()
                .subscribe(() -> UiThread.runLater(() -> show(draft.get().nodes())));
        model.preflight().stateProperty().subscribe(this::refresh);
        getColumns()
                .add(column(
                        "nodes.column.ssh",
                        NARROW_COLUMN_WIDTH,
                        node -> Labels.singleLine(texts.get(
                                model.hasOverrides(draft.get().nodes().indexOf(node))
                                        ? "nodes.ssh.own"
                                        : "nodes.ssh.defaults"))));
        getColumns()
                .add(column(
                        "nodes.column.connection",
                        124,
                        node -> connectionLabel(
                                connections.getValue().getOrDefault(node.name(), NodeConnectionStatus.UNTESTED))));
        // Deferred, because cells created during a layout pass would be laid out before they are styled.
        widthProperty().addListener((source, oldValue, newValue) -> UiThread.runLater(this::updateColumnVisibility));
        draft.draftProperty().addListener((source, oldValue, newValue) -> show(newValue.nodes()));
        connections.addListener((source, oldValue, newValue) -> refresh());
        model.selectedProperty().addListener((source, oldValue, newValue) -> syncSelection());
        getSelectionModel().selectedIndexProperty().addListener((source, oldValue, newValue) -> {
            if (!updating && newValue.intValue() >= 0) {
                model.select(newValue.intValue());
            }
        });
        show(draft.get().nodes());
    }

    /** Hides columns in a narrow window. The editor still shows their values for the selected node. */
    private void updateColumnVisibility() {
        long before = getVisibleLeafColumns().size();
        getColumns()
                .forEach(column -> column.setVisible(getWidth() >= MIN_TABLE_WIDTHS.getOrDefault(column.getId(), 0.0)));
        if (getVisibleLeafColumns().size() > before) {
            refresh();
        }
    }

    private TableColumn<Node, Node> editableColumn(
            String key, double width, String style, Function<Node, String> value) {
        TableColumn<Node, Node> column = baseColumn("nodes.column." + key, width, Function.identity());
        column.setCellFactory(source -> new NodeFieldCell(
                model, model.field("nodes." + key), node -> Labels.singleLine(value.apply(node), style)));
        return column;
    }

    private TableColumn<Node, String> roleColumn() {
        TableColumn<Node, String> column =
                baseColumn("nodes.column.role", 68, node -> node.role().strip().equals("agent") ? "agent" : "server");
        column.setCellFactory(ChoiceBoxTableCell.forTableColumn(
                new StringConverter<String>() {
                    @Override
                    public String toString(@Nullable String role) {
                        return role == null ? "" : texts.get("input.nodes.role." + role);
                    }

                    @Override
                    public String fromString(String text) {
                        throw new UnsupportedOperationException("The role is selected, not typed");
                    }
                },
                "server",
                "agent"));
        column.setOnEditCommit(event -> {
            model.select(event.getTablePosition().getRow());
            model.field("nodes.role").textProperty().set(event.getNewValue());
            model.field("nodes.role").markTouched();
        });
        return column;
    }

    private TableColumn<Node, Node> resourceColumn(String key, double width, String check) {
        return column(
                "nodes.column." + key,
                width,
                node -> model.measuredValue(node, check)
                        .map(Labels::singleLine)
                        .orElseGet(() -> Labels.singleLine("–", "h-muted")));
    }

    private void show(List<Node> nodes) {
        if (getEditingCell() != null && nodes.size() == getItems().size()) {
            // Replacing the rows would end the edit.
            return;
        }
        updating = true;
        if (!getItems().equals(nodes)) {
            getItems().setAll(nodes);
        }
        updating = false;
        syncSelection();
    }

    private void syncSelection() {
        updating = true;
        int index = Math.max(0, model.selectedProperty().get());
        if (!getSelectionModel().isSelected(index)) {
            getSelectionModel().clearAndSelect(index);
        }
        updating = false;
    }

    private <T> TableColumn<Node, T> baseColumn(String key, double width, Function<Node, T> value) {
        TableColumn<Node, T> column = new TableColumn<>(texts.get(key));
        column.setId(key.replace('.', '-'));
        column.setPrefWidth(width);
        column.setMinWidth(0.8 * width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new SimpleObjectProperty<>(value.apply(row.getValue())));
        return column;
    }

    private TableColumn<Node, Node> column(String key, double width, Function<Node, Label> renderer) {
        TableColumn<Node, Node> column = baseColumn(key, width, Function.identity());
        column.setEditable(false);
        column.setCellFactory(source -> new TableCell<>() {
            @Override
            protected void updateItem(@Nullable Node node, boolean empty) {
                super.updateItem(node, empty);
                setGraphic(empty || node == null ? null : renderer.apply(node));
            }
        });
        return column;
    }

    private Label connectionLabel(NodeConnectionStatus connection) {
        Label label =
                Labels.singleLine(texts.get("connection." + connection.state().id()), style(connection.state()));
        label.setGraphic(icon(connection.state()).create(style(connection.state())));
        return label;
    }

    static Icon icon(NodeConnectionStatus.State state) {
        return switch (state) {
            case UNTESTED -> Icon.NOT_CHECKED;
            case TESTING -> Icon.RUNNING;
            case UNTRUSTED -> Icon.KEY;
            case CONNECTED -> Icon.OK;
            case FAILED -> Icon.ERROR;
        };
    }

    static String style(NodeConnectionStatus.State state) {
        return switch (state) {
            case UNTESTED -> "h-muted";
            case TESTING -> "h-running";
            case UNTRUSTED -> "h-warn";
            case CONNECTED -> "h-done";
            case FAILED -> "h-failed";
        };
    }
}
