// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.ui.draft.FieldModel;
import java.util.function.Function;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/**
 * A table cell that edits a text field of its node in place. Input goes straight to the draft, so clicking elsewhere
 * keeps it. Escape restores the previous value.
 */
final class NodeFieldCell extends TableCell<Node, Node> {
    private final NodesViewModel model;
    private final FieldModel field;
    private final Function<Node, Label> renderer;

    /**
     * Creates the cell.
     *
     * @param field the field of the selected node
     */
    NodeFieldCell(NodesViewModel model, FieldModel field, Function<Node, Label> renderer) {
        this.model = model;
        this.field = field;
        this.renderer = renderer;
    }

    @Override
    public void startEdit() {
        super.startEdit();
        if (!isEditing()) {
            return;
        }
        model.select(getIndex());
        String before = field.textProperty().get();
        TextField input = new TextField(before);
        input.setId("node-cell-editor");
        input.getStyleClass().add("h-cell-editor");
        input.setAccessibleText(getTableColumn().getText());
        input.textProperty()
                .subscribe((oldText, newText) -> field.textProperty().set(newText));
        input.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE || event.getCode() == KeyCode.ENTER) {
                if (event.getCode() == KeyCode.ESCAPE) {
                    field.textProperty().set(before);
                }
                event.consume();
                getTableView().requestFocus();
                cancelEdit();
            }
        });
        setGraphic(input);
        input.requestFocus();
        input.selectAll();
    }

    @Override
    public void cancelEdit() {
        if (isEditing()) {
            super.cancelEdit();
            field.markTouched();
            showValue();
        }
    }

    @Override
    protected void updateItem(@Nullable Node node, boolean empty) {
        super.updateItem(node, empty);
        if (!isEditing()) {
            showValue();
        }
    }

    private void showValue() {
        setGraphic(isEmpty() || getItem() == null ? null : renderer.apply(getItem()));
    }
}
