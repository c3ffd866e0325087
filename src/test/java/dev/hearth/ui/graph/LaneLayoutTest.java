// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.graph.GraphLayout.Area;
import dev.hearth.ui.graph.GraphLayout.Input;
import dev.hearth.ui.graph.GraphLayout.Line;
import dev.hearth.ui.graph.GraphLayout.LineKind;
import dev.hearth.ui.graph.GraphLayout.Point;
import dev.hearth.ui.graph.GraphLayout.Result;
import dev.hearth.ui.graph.GraphLayout.Size;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks invariants of every layout, and compares one layout with an approved rendering. */
class LaneLayoutTest {
    private final GraphLayout layout = new LaneLayout();

    @Test
    void satisfiesInvariantsForRandomPlans() {
        for (long seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            GraphModel model = GraphModel.of(SamplePlans.random(seed, 2 + random.nextInt(80)));
            Input input = layoutInput(model, random);
            Result result = layout.layOut(input);
            assertEquals(result, layout.layOut(input), "seed " + seed + ": the same question has the same answer");
            assertInvariants(input, result, "seed " + seed);
        }
    }

    @Test
    void satisfiesInvariantsForBuildPlans() {
        for (int servers = 1; servers <= 9; servers++) {
            Input input = layoutInput(GraphModel.of(SamplePlans.servers(servers)), new Random(0));
            assertInvariants(input, layout.layOut(input), servers + " servers");
        }
    }

    @Test
    void matchesApprovedRendering() throws Exception {
        GraphModel model = GraphModel.of(SamplePlans.servers(3));
        Input input = model.layoutInput(
                model.groups().stream().map(group -> new Size(112, 48)).toList());
        String rendering = LayoutTextRenderer.render(model, layout.layOut(input));
        Path approved = Path.of("src/test/resources/dev/hearth/ui/graph/three-servers.txt");
        assertEquals(
                Files.readString(approved),
                rendering,
                "review the new rendering and, if it is an improvement, save it to " + approved);
    }

    private static Input layoutInput(GraphModel model, Random random) {
        return model.layoutInput(model.groups().stream()
                .map(group -> new Size(100 + random.nextInt(40), random.nextInt(4) == 0 ? 150 : 48))
                .toList());
    }

    private static boolean overlap(Area one, Area other) {
        return one.x() < other.right()
                && other.x() < one.right()
                && one.y() < other.bottom()
                && other.y() < one.bottom();
    }

    private static void assertInvariants(Input input, Result result, String context) {
        for (int a = 0; a < result.boxes().size(); a++) {
            Area box = result.boxes().get(a);
            Area last = result.lanes().getLast();
            // The first lane may wrap below the others.
            Area lane = input.boxes().get(a).lane() == 0 && result.lanes().size() > input.lanes() && box.y() >= last.y()
                    ? last
                    : result.lanes().get(input.boxes().get(a).lane());
            assertTrue(
                    box.y() >= lane.y() && box.bottom() <= lane.bottom() && box.right() <= result.width(),
                    context + ": box " + a + " leaves its lane");
            for (int b = 0; b < a; b++) {
                assertFalse(overlap(box, result.boxes().get(b)), context + ": boxes " + a + " and " + b + " overlap");
            }
        }
        for (int i = 1; i < result.lanes().size(); i++) {
            assertTrue(
                    result.lanes().get(i - 1).bottom() <= result.lanes().get(i).y(), context + ": lane " + i);
        }
        for (int i = 0; i < result.paths().size(); i++) {
            assertInvariants(
                    input.links().get(i),
                    result.paths().get(i),
                    result,
                    context + ": line " + input.links().get(i));
        }
    }

    private static void assertInvariants(Line line, List<Point> path, Result result, String context) {
        Area from = result.boxes().get(line.from());
        Area to = result.boxes().get(line.to());
        if (from.x() == to.x() && from.y() < to.y() && line.kind() == LineKind.SEQUENTIAL) {
            assertEquals(
                    List.of(
                            new Point(from.x() + from.width() / 2, from.bottom()),
                            new Point(to.x() + to.width() / 2, to.y())),
                    path,
                    context);
            return;
        }
        boolean backward = to.x() < from.right();
        assertTrue(!backward || to.y() >= result.lanes().getLast().y(), context + " goes back but for a new line");
        assertEquals(from.right(), path.getFirst().x(), context);
        assertEquals(to.x(), path.getLast().x(), context);
        assertTrue(
                from.y() < path.getFirst().y() && path.getFirst().y() < from.bottom(),
                context + " starts beside its box");
        assertTrue(to.y() < path.getLast().y() && path.getLast().y() < to.bottom(), context + " ends beside its box");
        assertTrue(path.getLast().x() - path.get(path.size() - 2).x() >= 14, context + " has no room for its arrow");
        for (int i = 1; i < path.size(); i++) {
            Point a = path.get(i - 1);
            Point b = path.get(i);
            assertTrue(a.x() <= b.x() || backward, context + " goes back");
            assertTrue(a.x() == b.x() || a.y() == b.y(), context + " is crooked");
            Area segment = new Area(
                    Math.min(a.x(), b.x()), Math.min(a.y(), b.y()), Math.abs(b.x() - a.x()), Math.abs(a.y() - b.y()));
            for (Area box : result.boxes()) {
                boolean through = box.x() < segment.right()
                        && segment.x() < box.right()
                        && box.y() <= segment.bottom()
                        && segment.y() <= box.bottom();
                assertFalse(through, context + " runs through " + box);
            }
            assertTrue(b.y() >= 0 && b.y() <= result.height(), context + " leaves the picture");
        }
    }
}
