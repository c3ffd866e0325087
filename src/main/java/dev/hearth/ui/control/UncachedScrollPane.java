// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Skin;
import javafx.scene.control.skin.ScrollPaneSkin;
import org.jspecify.annotations.Nullable;

/**
 * A scroll pane that does not cache its content as a bitmap. The standard pane keeps one for every pane ever shown (4
 * bytes per pixel; 50 MB after one pass through the wizard).
 */
public class UncachedScrollPane extends ScrollPane {
    public UncachedScrollPane() {}

    public UncachedScrollPane(@Nullable Node content) {
        super(content);
    }

    /** Creates a borderless pane whose content fills its width. */
    public static UncachedScrollPane of(Node content) {
        UncachedScrollPane pane = new UncachedScrollPane(content);
        pane.setFitToWidth(true);
        pane.getStyleClass().addAll("edge-to-edge", "h-scroll");
        return pane;
    }

    /**
     * Creates a pane for a list without focusable content. The pane itself takes the focus, scrolls by keyboard and has
     * an accessible name.
     */
    public static UncachedScrollPane focusableList(String id, String name, Node rows) {
        UncachedScrollPane pane = of(rows);
        pane.setId(id);
        pane.setAccessibleText(name);
        pane.setFocusTraversable(true);
        return pane;
    }

    @Override
    protected Skin<?> createDefaultSkin() {
        Skin<?> skin = new ScrollPaneSkin(this);
        getChildren().forEach(child -> child.setCache(false));
        return skin;
    }
}
