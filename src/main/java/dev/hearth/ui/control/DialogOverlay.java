// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;

/** Shows a dialog over a page and restores the focus when the dialog closes. */
public final class DialogOverlay extends StackPane {
    private final Node content;
    private Optional<Node> previousFocus = Optional.empty();

    public DialogOverlay(Node content) {
        this.content = content;
        getChildren().add(content);
    }

    /** Shows a dialog, replacing any that is already open. */
    public void show(ModalDialog dialog) {
        if (getChildren().size() == 1) {
            previousFocus =
                    Optional.ofNullable(getScene() == null ? null : getScene().getFocusOwner());
        }
        content.setDisable(true);
        getChildren().setAll(content, dialog);
        dialog.focusInitialControl();
    }

    public void hide() {
        if (getChildren().size() > 1) {
            content.setDisable(false);
            getChildren().setAll(content);
            previousFocus.ifPresent(Node::requestFocus);
        }
    }
}
