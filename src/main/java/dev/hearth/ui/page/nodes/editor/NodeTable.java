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
import org.jspecify.annotations.Nullable;

/** Lists all nodes, one per row. The selected node is shown in the editor. */
public final class NodeTable extends TableView<Node> {
    /** Table widths in pixels above which the optional columns are shown. */
    private static final double MIN_WIDTH_FOR_ROLE = 420;

    private static final double MIN_WIDTH_FOR_SSH = 500;
    /**
     * Must not be 80. JavaFX treats its default width as unset and measures every cell as soon as the table is in a
     * window.
     */
    private static final double NARROW_COLUMN_WIDTH = 82;

    private static final int ROLE_COLUMN = 2;
    private static final int SSH_COLUMN = 3;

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
        getColumns().add(column("nodes.column.name", 100, node -> Labels.singleLine(node.name(), "h-strong")));
        getColumns().add(column("nodes.column.host", 140, node -> Labels.singleLine(node.host(), "h-mono")));
        getColumns()
                .add(column(
                        "nodes.column.role",
                        NARROW_COLUMN_WIDTH,
                        node -> Labels.singleLine(
                                texts.get("input.nodes.role." + (node.role().isEmpty() ? "server" : node.role())))));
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
                        160,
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
        boolean wasVisible = getColumns().get(SSH_COLUMN).isVisible();
        getColumns().get(ROLE_COLUMN).setVisible(getWidth() > MIN_WIDTH_FOR_ROLE);
        getColumns().get(SSH_COLUMN).setVisible(getWidth() > MIN_WIDTH_FOR_SSH);
        if (!wasVisible && getColumns().get(SSH_COLUMN).isVisible()) {
            refresh();
        }
    }

    private void show(List<Node> nodes) {
        updating = true;
        if (!getItems().equals(nodes)) {
            getItems().setAll(nodes);
        }
        updating = false;
        syncSelection();
    }

    private void syncSelection() {
        updating = true;
        getSelectionModel().clearAndSelect(Math.max(0, model.selectedProperty().get()));
        updating = false;
    }

    private TableColumn<Node, Node> column(String key, double width, Function<Node, Label> renderer) {
        TableColumn<Node, Node> column = new TableColumn<>(texts.get(key));
        column.setId(key.replace('.', '-'));
        column.setPrefWidth(width);
        column.setMinWidth(0.8 * width);
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(row -> new SimpleObjectProperty<>(row.getValue()));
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
