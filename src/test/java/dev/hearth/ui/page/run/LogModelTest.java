// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.Workbench.Level;
import dev.hearth.ui.Workbench.LogLine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A row for each action, with its lines folded into it. */
class LogModelTest {
    private final LogModel log = new LogModel();

    @BeforeEach
    void gather() {
        log.filter(new LogFilter("", "", Level.OUTPUT, "", ""), true);
    }

    private static LogLine line(String step, Level level, String text) {
        return new LogLine(Story.START, step, "", level, text);
    }

    private List<String> shown() {
        return log.visible().stream()
                .map(row -> (row.inner() ? "  " : row.folds() ? "+ " : "") + row.step() + ":" + row.text())
                .toList();
    }

    @Test
    void anActionSaysTheLastThatHappenedToIt() {
        log.add(List.of(
                line("", Level.EVENT, "begins"), line("a", Level.EVENT, "working"), line("b", Level.EVENT, "working")));
        assertEquals(List.of(":begins", "a:working", "b:working"), shown());
        log.add(List.of(line("a", Level.OUTPUT, "$ true")));
        assertEquals(List.of(":begins", "+ a:working", "b:working"), shown(), "what a machine says is inside");
        log.add(List.of(line("a", Level.EVENT, "done"), line("c", Level.EVENT, "in place")));
        assertEquals(List.of(":begins", "+ a:done", "b:working", "c:in place"), shown());
        log.add(List.of(line("", Level.EVENT, "begins"), line("a", Level.EVENT, "in place")));
        assertEquals(
                List.of(":begins", "+ a:done", "b:working", "c:in place", ":begins", "a:in place"),
                shown(),
                "another run, another action");
    }

    @Test
    void anActionIsUnfoldedAndGrowsWhileItIs() {
        log.add(List.of(
                line("a", Level.EVENT, "working"), line("a", Level.OUTPUT, "1"), line("b", Level.EVENT, "working")));
        log.turn(log.visible().getFirst());
        assertEquals(List.of("+ a:working", "  a:working", "  a:1", "b:working"), shown());
        log.add(List.of(line("a", Level.OUTPUT, "2"), line("b", Level.OUTPUT, "3")));
        assertEquals(List.of("+ a:working", "  a:working", "  a:1", "  a:2", "+ b:working"), shown());
        log.turn(log.visible().get(1));
        assertEquals(List.of("+ a:working", "+ b:working"), shown(), "from any of its lines it is folded again");
    }

    @Test
    void whatIsDroppedIsGoneFromActionsToo() {
        log.add(List.of(
                line("a", Level.EVENT, "working"),
                line("b", Level.EVENT, "working"),
                line("b", Level.OUTPUT, "first")));
        log.turn(log.visible().getLast());
        for (int batch = 0; batch < 24; batch++) {
            int from = batch * 5_000;
            log.add(IntStream.range(from, from + 5_000)
                    .mapToObj(i -> line("b", Level.OUTPUT, "line " + i))
                    .toList());
        }
        assertTrue(log.all().size() <= LogModel.CAPACITY * 11 / 10);
        assertEquals(log.all().size() + 1, log.visible().size(), "one row for the action, unfolded as before");
        assertEquals("line 119999", log.visible().getLast().text());
    }

    @Test
    void whatIsUnfoldedHasAnEndUntilItIsFoldedByAnotherFilter() {
        log.add(List.of(
                line("a", Level.EVENT, "working"), line("a", Level.OUTPUT, "1"), line("b", Level.EVENT, "working")));
        LogAction action = Objects.requireNonNull(log.visible().getFirst().action());
        log.turn(log.visible().getFirst());
        assertEquals(Optional.of(3), log.end(action));
        log.add(IntStream.rangeClosed(0, LogModel.CAPACITY * 11 / 10)
                .mapToObj(i -> line("a", Level.OUTPUT, "line " + i))
                .toList());
        assertEquals(Optional.of(log.visible().size()), log.end(action), "lines were dropped, and it is gathered anew");
        gather();
        assertEquals(Optional.empty(), log.end(action));
    }
}
