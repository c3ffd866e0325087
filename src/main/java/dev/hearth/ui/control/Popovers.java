// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PopOver;

/** Shows help next to a control. A popover closes on Escape or a click elsewhere. */
public final class Popovers {
    private Popovers() {}

    /**
     * Shows the content below the owner.
     *
     * @param width the width of the content, in pixels
     */
    public static PopOver show(Node owner, double width, Node... content) {
        VBox box = new VBox(8, content);
        box.getStyleClass().add("h-popover");
        box.setPrefWidth(width);
        PopOver popover = new PopOver(box);
        // The library's own stylesheet has fixed light colours.
        popover.getRoot().getStylesheets().clear();
        popover.setDetachable(false);
        popover.setAnimated(false);
        popover.setArrowLocation(PopOver.ArrowLocation.TOP_RIGHT);
        popover.setArrowSize(8);
        popover.show(owner, -2);
        return popover;
    }
}
