// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.geometry.Insets;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;

/** Wraps a page so that it scrolls if the window is too short and fills the window otherwise. */
public final class ScrollablePage {
    private ScrollablePage() {}

    public static ScrollPane wrap(Region content) {
        content.setPadding(new Insets(16));
        UncachedScrollPane scroll = UncachedScrollPane.of(content);
        scroll.setFitToHeight(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setFocusTraversable(false);
        return scroll;
    }
}
