// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A tooltip that is created only when its node is hovered. Every {@link Tooltip} is a window with its own scene from
 * the start, and a page has about a hundred of them.
 */
public final class LazyTooltip implements EventHandler<MouseEvent> {
    private static final double MAX_WIDTH = 420;

    private final Node node;
    private Supplier<String> text;
    private @Nullable Tooltip tooltip;
    private boolean installed;

    private LazyTooltip(Node node, Supplier<String> text) {
        this.node = node;
        this.text = text;
    }

    /**
     * Sets the tooltip of a node.
     *
     * @param text the text, or empty for no tooltip
     */
    public static void install(Node node, String text) {
        install(node, () -> text);
    }

    /**
     * Sets a dynamic tooltip.
     *
     * @param text evaluated each time the tooltip is shown; empty for no tooltip
     */
    public static void install(Node node, Supplier<String> text) {
        if (node.getProperties().get(LazyTooltip.class) instanceof LazyTooltip lazyTooltip) {
            lazyTooltip.text = text;
            return;
        }
        LazyTooltip lazyTooltip = new LazyTooltip(node, text);
        node.getProperties().put(LazyTooltip.class, lazyTooltip);
        node.addEventHandler(MouseEvent.MOUSE_ENTERED, lazyTooltip);
        node.addEventHandler(MouseEvent.MOUSE_MOVED, lazyTooltip);
    }

    /** Returns the current tooltip text of a node, or empty if it has none. */
    public static Optional<String> textOf(Node node) {
        return node.getProperties().get(LazyTooltip.class) instanceof LazyTooltip lazyTooltip
                ? Optional.of(lazyTooltip.currentText()).filter(text -> !text.isBlank())
                : Optional.empty();
    }

    @Override
    public void handle(MouseEvent event) {
        boolean hasText = !currentText().isBlank();
        if (hasText == installed) {
            return;
        }
        installed = hasText;
        if (hasText) {
            Tooltip.install(node, tooltip());
        } else {
            Tooltip.uninstall(node, tooltip());
        }
    }

    /** Returns the current text, which is empty if the node has not been given one yet. */
    private String currentText() {
        return Objects.requireNonNullElse(text.get(), "");
    }

    private Tooltip tooltip() {
        Tooltip instance = tooltip;
        if (instance == null) {
            instance = new Tooltip();
            instance.setWrapText(true);
            instance.setMaxWidth(MAX_WIDTH);
            instance.setShowDelay(Duration.millis(400));
            Tooltip target = instance;
            instance.setOnShowing(event -> target.setText(currentText()));
            tooltip = instance;
        }
        return instance;
    }
}
