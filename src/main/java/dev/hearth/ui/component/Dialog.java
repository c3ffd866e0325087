// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.component;

import java.util.ArrayList;
import java.util.List;
import javafx.event.EventTarget;
import javafx.geometry.Insets;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Rectangle;
import org.jspecify.annotations.Nullable;

/**
 * A card over the page, which waits behind it: Tab goes round inside, and Escape is the answer that changes nothing.
 */
public final class Dialog extends StackPane {
    private final Overlay place;
    private final Node first;

    /**
     * @param first has the focus at the beginning
     * @param cancel what Escape does
     */
    public Dialog(String id, Region card, Node first, Runnable cancel) {
        this.place = new Overlay(card);
        this.first = first;
        setId(id);
        getStyleClass().add("h-veil");
        setAccessibleRole(AccessibleRole.DIALOG);
        if (card instanceof Card titled) {
            accessibleTextProperty().bind(titled.title().textProperty());
        }
        card.getStyleClass().add("h-dialog");
        card.setMaxSize(680, USE_PREF_SIZE);
        // While it waits for another question it is not seen: that is asked in its place.
        card.visibleProperty().bind(card.disableProperty().not());
        StackPane.setMargin(card, new Insets(16));
        getChildren().add(place);
        // The card's shadow ends where the veil does.
        Rectangle clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        addEventFilter(KeyEvent.KEY_PRESSED, this::stay);
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && swallows(event.getTarget())) {
                event.consume();
                cancel.run();
            }
        });
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                event.consume();
                cancel.run();
            } else if (event.getCode() == KeyCode.ENTER) {
                // Not the footer's main button, which is behind this.
                event.consume();
            }
        });
    }

    /** Where other questions are asked instead of this one, under the same veil; afterwards this one is there again. */
    public Overlay place() {
        return place;
    }

    public void focusFirst() {
        // What is in a part that scrolls is in the window once that has its skin.
        applyCss();
        first.requestFocus();
    }

    /** Lists and tables of this very question keep Escape for themselves, as if somebody wrote in them. */
    private boolean swallows(EventTarget target) {
        Node at = target instanceof ListView || target instanceof TableView ? (Node) target : null;
        while (at != null && !(at instanceof Dialog)) {
            at = at.getParent();
        }
        return at == this;
    }

    /** Nothing outside can be done before the answer. */
    private void stay(KeyEvent event) {
        if (event.getCode() == KeyCode.TAB) {
            event.consume();
            List<Node> stops = new ArrayList<>();
            collect(place, stops);
            int at = stops.indexOf(within(getScene().getFocusOwner(), stops));
            Node next = stops.get(at < 0 ? 0 : Math.floorMod(at + (event.isShiftDown() ? -1 : 1), stops.size()));
            next.requestFocus();
            InSight.bring(next);
        }
    }

    /** A control inside of another is a part of it. */
    private static void collect(Node node, List<Node> stops) {
        if (!node.isVisible() || node.isDisabled()) {
            return;
        }
        if (node.isFocusTraversable()) {
            stops.add(node);
        }
        if (node instanceof Parent parent && !(node instanceof Control && node.isFocusTraversable())) {
            parent.getChildrenUnmodifiable().forEach(child -> collect(child, stops));
        }
    }

    private static @Nullable Node within(@Nullable Node focused, List<Node> stops) {
        Node at = focused;
        while (at != null && !stops.contains(at)) {
            at = at.getParent();
        }
        return at;
    }
}
