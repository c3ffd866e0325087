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
 * What a node tells whoever points at it. A {@link Tooltip} is a window with a scene of its own from its beginning, and
 * a page has a hundred of them: it is made for the nodes that somebody points at, when somebody does.
 */
public final class Hint implements EventHandler<MouseEvent> {
    private static final double WIDEST = 420;

    private final Node node;
    private Supplier<String> text;
    private @Nullable Tooltip tooltip;
    private boolean told;

    private Hint(Node node, Supplier<String> text) {
        this.node = node;
        this.text = text;
    }

    /** @param text empty for none */
    public static void on(Node node, String text) {
        on(node, () -> text);
    }

    /** @param text asked whenever it is to be seen; empty for none */
    public static void on(Node node, Supplier<String> text) {
        if (node.getProperties().get(Hint.class) instanceof Hint hint) {
            hint.text = text;
            return;
        }
        Hint hint = new Hint(node, text);
        node.getProperties().put(Hint.class, hint);
        node.addEventHandler(MouseEvent.MOUSE_ENTERED, hint);
        node.addEventHandler(MouseEvent.MOUSE_MOVED, hint);
    }

    /** What it would tell now; empty for nothing. */
    public static Optional<String> of(Node node) {
        return node.getProperties().get(Hint.class) instanceof Hint hint
                ? Optional.of(hint.now()).filter(text -> !text.isBlank())
                : Optional.empty();
    }

    @Override
    public void handle(MouseEvent pointed) {
        boolean tells = !now().isBlank();
        if (tells == told) {
            return;
        }
        told = tells;
        if (tells) {
            Tooltip.install(node, tooltip());
        } else {
            Tooltip.uninstall(node, tooltip());
        }
    }

    /** Of a node that has not been told what it is called yet, nothing. */
    private String now() {
        return Objects.requireNonNullElse(text.get(), "");
    }

    private Tooltip tooltip() {
        Tooltip made = tooltip;
        if (made == null) {
            made = new Tooltip();
            made.setWrapText(true);
            made.setMaxWidth(WIDEST);
            made.setShowDelay(Duration.millis(400));
            Tooltip shown = made;
            made.setOnShowing(event -> shown.setText(now()));
            tooltip = made;
        }
        return made;
    }
}
