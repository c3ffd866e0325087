// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Skin;
import javafx.scene.control.skin.ScrollPaneSkin;
import org.jspecify.annotations.Nullable;

/**
 * A scroll pane that keeps no picture of what it shows. The toolkit's own keeps one for each pane that was ever shown
 * (4 bytes a pixel; 50 MB after a walk through the wizard).
 */
public class Scroll extends ScrollPane {
    public Scroll() {}

    public Scroll(@Nullable Node content) {
        super(content);
    }

    /** As wide as it may be, without a frame of its own. */
    public static Scroll of(Node content) {
        Scroll scroll = new Scroll(content);
        scroll.setFitToWidth(true);
        scroll.getStyleClass().addAll("edge-to-edge", "h-scroll");
        return scroll;
    }

    /** A list that nothing in it leads into: keys scroll it, and its name is said. */
    public static Scroll list(String id, String name, Node rows) {
        Scroll scroll = of(rows);
        scroll.setId(id);
        scroll.setAccessibleText(name);
        scroll.setFocusTraversable(true);
        return scroll;
    }

    @Override
    protected Skin<?> createDefaultSkin() {
        Skin<?> skin = new ScrollPaneSkin(this);
        getChildren().forEach(part -> part.setCache(false));
        return skin;
    }
}
