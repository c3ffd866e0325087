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
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.controlsfx.control.MasterDetailPane;

/**
 * Styles and lays out a hidden page in chunks (small subtrees of controls), because doing it all at once would block
 * the FX thread noticeably. Chunks are detached until their turn, and a placeholder stands in for each. If the page
 * rearranges its children in the meantime, the page's arrangement is kept.
 */
final class IncrementalPageRenderer {
    /**
     * The number of controls rendered for the first time in one chunk, where the page can be split. This takes about 50
     * ms on a slow processor.
     */
    static final int CONTROLS_PER_CHUNK = 8;

    private final Pane area;
    private final PageId id;
    private final Node page;
    private final Deque<Chunk> detached = new ArrayDeque<>();

    /**
     * Starts rendering a page.
     *
     * @param area the pane that shows pages; the page stays in it, invisible, until {@link #finish}
     */
    IncrementalPageRenderer(Pane area, WizardPage wizardPage) {
        this.area = area;
        id = wizardPage.pageModel().id();
        page = wizardPage.view();
        collectChunks(page);
        detached.forEach(Chunk::detach);
        page.setManaged(false);
        page.setVisible(false);
        area.getChildren().add(page);
        page.applyCss();
    }

    PageId pageId() {
        return id;
    }

    /**
     * Renders the next chunk.
     *
     * @return false when the page is ready
     */
    boolean renderNextChunk() {
        if (detached.isEmpty()) {
            // Lay out only once, when the page is complete, because a table remembers intermediate widths.
            page.resize(area.getWidth(), area.getHeight());
            area.layout();
            return false;
        }
        int rendered = 0;
        do {
            Chunk chunk = detached.remove();
            rendered += countUnrendered(chunk.root());
            chunk.reattach();
            chunk.root().applyCss();
        } while (!detached.isEmpty()
                && rendered + countUnrendered(detached.peek().root()) <= CONTROLS_PER_CHUNK);
        return true;
    }

    /** Reattaches all chunks and removes the page from the area. */
    void finish() {
        detached.forEach(Chunk::reattach);
        area.getChildren().remove(page);
        page.setManaged(true);
        page.setVisible(true);
    }

    /** Returns the number of controls in a subtree that have never been rendered. */
    static int countUnrendered(Node root) {
        return (root instanceof Control control && control.getSkin() == null ? 1 : 0)
                + children(root).stream()
                        .mapToInt(IncrementalPageRenderer::countUnrendered)
                        .sum();
    }

    /**
     * Splits a subtree into chunks. A small child is one chunk; for a large one, the container is rendered before its
     * children.
     */
    private void collectChunks(Node node) {
        for (Node child : children(node)) {
            int controls = countUnrendered(child);
            if (controls > 0) {
                replaceableChildren(node).ifPresent(siblings -> detached.add(new Chunk(siblings, new Region(), child)));
            }
            if (controls > CONTROLS_PER_CHUNK) {
                collectChunks(child);
            }
        }
    }

    /** Returns the children that the page itself added, not those that a control's skin created. */
    private static List<Node> children(Node node) {
        return switch (node) {
            case ScrollPane scroll -> Stream.ofNullable(scroll.getContent()).toList();
            case MasterDetailPane split -> List.of(split.getMasterNode(), split.getDetailNode());
            case Control control -> List.of();
            case Parent parent -> parent.getChildrenUnmodifiable();
            default -> List.of();
        };
    }

    /** Returns the child list in which placeholders can be substituted, or empty if there is none. */
    private static Optional<List<Node>> replaceableChildren(Node node) {
        // A BorderPane forgets the position of a child that is removed.
        return node instanceof Pane pane && !(pane instanceof BorderPane)
                ? Optional.of(pane.getChildren())
                : Optional.empty();
    }

    private record Chunk(List<Node> siblings, Region placeholder, Node root) {
        void detach() {
            siblings.set(siblings.indexOf(root), placeholder);
        }

        void reattach() {
            int index = siblings.indexOf(placeholder);
            if (index >= 0) {
                siblings.set(index, root);
            }
        }
    }
}
