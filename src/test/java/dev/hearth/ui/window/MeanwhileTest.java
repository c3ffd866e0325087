// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.WizardView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Parent;
import javafx.scene.control.TableView;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class MeanwhileTest {
    private final Deque<Runnable> later = new ArrayDeque<>();
    private Duration longest = Duration.ZERO;

    @Test
    void pagesAreMadeAPieceAtATimeOnceSomebodyIsThere() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            WizardView view = desk.window().session().view();
            Ui.run(() -> Meanwhile.over(view, this::after, Runnable::run));
            assertTrue(later.isEmpty());
            Ui.run(() -> Event.fireEvent(view, moved()));
            Ui.run(() -> Event.fireEvent(view, moved()));
            assertEquals(1, later.size());
            int pieces = 0;
            while (!later.isEmpty()) {
                Ui.run(later.remove());
                pieces++;
            }
            assertTrue(pieces > 2 * PageId.values().length, pieces + " pieces");
            assertEquals(Optional.empty(), Ui.get(view::prepare));
            assertTrue(longest.compareTo(Duration.ofSeconds(1)) > 0, "while others only pass by");
        }
    }

    @Test
    void aPageThatWasMadeBeforeLooksAsOneThatIsMadeWhenItIsAskedFor() {
        Map<PageId, List<String>> asked = pages(0);
        assertEquals(List.of(), others(asked, pages(Integer.MAX_VALUE)));
        assertEquals(List.of(), others(asked, pages(3)), "asked for before it was ready");
    }

    private Runnable after(Duration wait, Runnable task) {
        later.add(task);
        longest = longest.compareTo(wait) < 0 ? wait : longest;
        return () -> later.remove(task);
    }

    private static List<String> others(Map<PageId, List<String>> one, Map<PageId, List<String>> other) {
        return one.keySet().stream()
                .flatMap(page -> other.get(page).stream()
                        .filter(part -> !one.get(page).contains(part))
                        .map(part -> page + " " + part))
                .toList();
    }

    private static Map<PageId, List<String>> pages(int pieces) {
        Map<PageId, List<String>> seen = new EnumMap<>(PageId.class);
        try (Desk desk = new Desk(new FakeWorkbench())) {
            Session session = desk.window().session();
            for (PageId page : PageId.values()) {
                Ui.run(() -> {
                    int made = 0;
                    while (made < pieces && session.view().prepare().isPresent()) {
                        made++;
                    }
                    session.wizard().lead(page);
                });
                Screenshots.settle(desk.stage());
                seen.put(page, Ui.get(() -> parts(desk.scene().getRoot()).toList()));
            }
        }
        return seen;
    }

    /** What can be seen, and where; not in tables, whose columns remember the widths that they had before. */
    private static Stream<String> parts(Parent parent) {
        return parent.getChildrenUnmodifiable().stream()
                .filter(node -> node.isVisible()
                        && !(node instanceof Text text && text.getText().isEmpty()))
                .flatMap(node -> {
                    Bounds place = node.localToScene(node.getLayoutBounds());
                    String part = "%s %s at %.0f %.0f, %.0f x %.0f"
                            .formatted(
                                    node.getClass().getSimpleName(),
                                    node.getId(),
                                    place.getMinX(),
                                    place.getMinY(),
                                    place.getWidth(),
                                    place.getHeight());
                    return Stream.concat(
                            Stream.of(part),
                            node instanceof Parent inner && !(node instanceof TableView)
                                    ? parts(inner)
                                    : Stream.empty());
                });
    }

    private static MouseEvent moved() {
        return new MouseEvent(
                MouseEvent.MOUSE_MOVED,
                5,
                5,
                5,
                5,
                null,
                0,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                false,
                new PickResult(null, 5, 5));
    }
}
