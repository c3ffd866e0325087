// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;

/** A snapshot of a page's visible nodes and problems, with assertions that address the nodes by id. */
public final class PageState {
    private final Map<String, VisibleNode> nodes = new HashMap<>();
    private final List<ProblemCode> problems;

    /** The text and style classes include those of the visible descendants. */
    private record VisibleNode(String text, Set<String> styleClasses, boolean disabled) {}

    /** Takes the snapshot. Call on the FX thread. */
    public PageState(Parent root, List<Problem> problems) {
        this.problems = problems.stream().map(Problem::code).toList();
        visibleNodes(root)
                .filter(node -> node.getId() != null)
                .forEach(node -> nodes.putIfAbsent(node.getId(), describe(node)));
    }

    /** Asserts that the page reports exactly these problems, in this order. */
    public void assertProblems(ProblemCode... expected) {
        assertEquals(List.of(expected), problems);
    }

    /** Asserts that the node is visible and that its text contains all fragments. */
    public void assertShows(String id, String... fragments) {
        String text = node(id).text();
        for (String fragment : fragments) {
            assertTrue(text.contains(fragment), () -> "#" + id + " does not show \"" + fragment + "\" in:\n" + text);
        }
    }

    public void assertHidden(String id) {
        assertFalse(nodes.containsKey(id), () -> "#" + id + " is visible");
    }

    public void assertEnabled(String id) {
        assertFalse(node(id).disabled(), () -> "#" + id + " is disabled");
    }

    public void assertDisabled(String id) {
        assertTrue(node(id).disabled(), () -> "#" + id + " is enabled");
    }

    /** Asserts that the node or a visible descendant has a status style, such as {@code h-done} or {@code h-failed}. */
    public void assertStatus(String id, String styleClass) {
        VisibleNode node = node(id);
        assertTrue(node.styleClasses().contains(styleClass), () -> "#" + id + " lacks " + styleClass + ": " + node);
    }

    private VisibleNode node(String id) {
        assertTrue(nodes.containsKey(id), () -> "#" + id + " is not visible");
        return nodes.get(id);
    }

    private static VisibleNode describe(Node node) {
        return new VisibleNode(
                visibleNodes(node).flatMap(PageState::ownText).collect(Collectors.joining("\n")),
                visibleNodes(node)
                        .flatMap(each -> each.getStyleClass().stream())
                        .collect(Collectors.toSet()),
                node.isDisabled());
    }

    private static Stream<String> ownText(Node node) {
        return switch (node) {
            case Labeled labeled -> Stream.ofNullable(labeled.getText());
            case TextInputControl input -> Stream.ofNullable(input.getText());
            default -> Stream.empty();
        };
    }

    private static Stream<Node> visibleNodes(Node node) {
        if (!node.isVisible()) {
            return Stream.empty();
        }
        return node instanceof Parent parent
                ? Stream.concat(
                        Stream.of(node),
                        parent.getChildrenUnmodifiable().stream().flatMap(PageState::visibleNodes))
                : Stream.of(node);
    }
}
