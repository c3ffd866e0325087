// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/**
 * A page that is styled and laid out piece by piece, unseen: with all of it at once it would keep the window's thread
 * longer than a user likes to wait. A piece that is missing has a gap in its place; a page that rearranges itself
 * meanwhile has the last word.
 */
final class Pieces {
    /**
     * How many controls are drawn for the first time at once, where a page can be taken apart: some 50 ms of a slow
     * processor.
     */
    static final int AT_ONCE = 8;

    private final Pane area;
    private final PageId id;
    private final Node page;
    private final Deque<Piece> missing = new ArrayDeque<>();

    /** @param area where pages are shown; this one is in it, invisible, until {@link #end} */
    Pieces(Pane area, Page made) {
        this.area = area;
        id = made.logic().id();
        page = made.view();
        collect(page);
        missing.forEach(Piece::out);
        page.setManaged(false);
        page.setVisible(false);
        area.getChildren().add(page);
        page.applyCss();
    }

    PageId of() {
        return id;
    }

    /** @return false when the page is ready */
    boolean next() {
        if (missing.isEmpty()) {
            // Once, and whole: a table remembers the widths that it had on the way.
            page.resize(area.getWidth(), area.getHeight());
            area.layout();
            return false;
        }
        int drawn = 0;
        do {
            Piece piece = missing.remove();
            drawn += undrawn(piece.part());
            piece.back();
            piece.part().applyCss();
        } while (!missing.isEmpty() && drawn + undrawn(missing.peek().part()) <= AT_ONCE);
        return true;
    }

    /** The page is whole again, and no longer in the area. */
    void end() {
        missing.forEach(Piece::back);
        area.getChildren().remove(page);
        page.setManaged(true);
        page.setVisible(true);
    }

    /** How many controls below this part were never drawn. */
    static int undrawn(Node part) {
        return (part instanceof Control control && control.getSkin() == null ? 1 : 0)
                + children(part).stream().mapToInt(Pieces::undrawn).sum();
    }

    /** What is small enough is a piece; of what is not, the frame is drawn before its parts. */
    private void collect(Node node) {
        for (Node child : children(node)) {
            int controls = undrawn(child);
            if (controls > 0) {
                places(node).ifPresent(places -> missing.add(new Piece(places, new Region(), child)));
            }
            if (controls > AT_ONCE) {
                collect(child);
            }
        }
    }

    /** What is on the page by itself: what a control's skin made for it is the skin's business. */
    private static List<Node> children(Node node) {
        return switch (node) {
            case ScrollPane scroll -> Stream.ofNullable(scroll.getContent()).toList();
            case SplitPane split -> split.getItems();
            case Control control -> List.of();
            case Parent parent -> parent.getChildrenUnmodifiable();
            default -> List.of();
        };
    }

    /** Where others can stand in for what is below this part; empty where nobody can. */
    private static Optional<List<Node>> places(Node node) {
        return switch (node) {
            case Pane pane -> Optional.of(pane.getChildren());
            // one that was drawn moves its dividers
            case SplitPane split when split.getSkin() == null -> Optional.of(split.getItems());
            default -> Optional.empty();
        };
    }

    private record Piece(List<Node> place, Region gap, Node part) {
        void out() {
            place.set(place.indexOf(part), gap);
        }

        void back() {
            int at = place.indexOf(gap);
            if (at >= 0) {
                place.set(at, part);
            }
        }
    }
}
