// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.PlayedBench;
import dev.hearth.ui.kit.PlayedClock;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.css.PseudoClass;
import javafx.event.Event;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAction;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(HeadlessToolkit.class)
class GraphViewTest {
    private final Plan plan = SamplePlan.servers(3);
    private final GraphModel model = GraphModel.of(plan);
    private final List<Integer> picked = new ArrayList<>();

    @Test
    void aRunChangesPseudoClassesAndMovesNothing() {
        GraphView graph = show();
        Node box = box(graph, "node1/start-server");
        List<Bounds> before = places(graph);
        Ui.run(() ->
                plan.steps().forEach(step -> graph.show(ordinal(step.info().id().value()), StepStatus.DONE, "")));
        assertTrue(has(box, "done"));
        assertFalse(has(box, "waiting"));
        Ui.run(() -> graph.show(ordinal("node1/config"), StepStatus.FAILED, ""));
        assertTrue(has(box, "failed"), "one failed step makes its group failed");
        assertEquals(
                "k3s, node1, Failed · 5 of 6".replace("5 of 6", ready("node1/config")), Ui.get(box::getAccessibleText));
        assertEquals(before, places(graph));
    }

    @Test
    void arrowsWalkAndSpaceUnfolds() {
        GraphView graph = show();
        Ui.run(() -> graph.select(ordinal("node1/connect")));
        press(graph, KeyCode.RIGHT);
        assertEquals("k3s", model.groupOf(picked.getLast()).component());
        assertEquals("node1", model.groupOf(picked.getLast()).lane());
        int group = model.groupOf(picked.getLast()).index();
        double high = height(graph, group);
        press(graph, KeyCode.SPACE);
        assertTrue(height(graph, group) > high + 60);
        Ui.run(() -> graph.select(ordinal("node1/upload-k3s")));
        press(graph, KeyCode.DOWN);
        assertEquals(
                1,
                model.groupOf(picked.getLast()).steps().indexOf(picked.getLast()),
                "in an unfolded group the arrow goes to its next step");
        press(graph, KeyCode.SPACE);
        assertEquals(high, height(graph, group));
    }

    @Test
    void theArrowInABoxUnfoldsItForTheMouseAndForScreenReaders() {
        GraphView graph = show();
        int group = model.groupOf(ordinal("node1/config")).index();
        double high = height(graph, group);
        Ui.run(() -> Event.fireEvent(
                graph.lookup("#graph-fold-" + group),
                new MouseEvent(
                        MouseEvent.MOUSE_CLICKED,
                        1,
                        1,
                        1,
                        1,
                        MouseButton.PRIMARY,
                        1,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        true,
                        null)));
        assertTrue(height(graph, group) > high + 60);
        assertEquals(List.of(), picked, "to look into a group is not to choose one of its steps");
        Ui.run(() -> graph.lookup("#graph-fold-" + group).executeAccessibleAction(AccessibleAction.FIRE));
        assertEquals(high, height(graph, group));
    }

    @Test
    void aGroupThatIsUnfoldedIsInSightAndTheFocusStaysWhereItWas() {
        GraphView graph = show();
        Ui.run(() -> graph.select(ordinal("node1/connect")));
        for (int i = 0; i < 5; i++) {
            press(graph, KeyCode.PLUS);
        }
        int last = model.groups().size() - 1;
        Ui.run(() -> {
            box(graph, "node1/connect").requestFocus();
            graph.fold(last);
            Node unfolded = Objects.requireNonNull(graph.lookup("#graph-group-" + last));
            assertTrue(graph.localToScene(graph.getLayoutBounds()).contains(unfolded.localToScene(1, 1)));
            assertTrue(box(graph, "node1/connect").isFocused());
        });
    }

    @Test
    void whoHasZoomedIsLeftAloneByWhatTheyDidNotChoose() {
        GraphView graph = show();
        for (int i = 0; i < 5; i++) {
            press(graph, KeyCode.PLUS);
        }
        Ui.run(() -> graph.select(ordinal("node1/connect")));
        Point2D seen = seen(graph, "node1/connect");
        Ui.run(() -> graph.follow(ordinal("cluster/verify")));
        assertEquals(seen, seen(graph, "node1/connect"));
        Ui.run(() -> graph.select(ordinal("cluster/verify")));
        assertFalse(seen.equals(seen(graph, "node1/connect")));
    }

    /** Where in the window it is. */
    private Point2D seen(GraphView graph, String step) {
        return Ui.get(() -> box(graph, step).localToScene(0, 0));
    }

    /** A box's ring is 3 pixels wide; what touches it does not overlap. */
    @Test
    void aLanesNameEndsWhereTheRingOfItsBoxesBegins() {
        GraphView graph = show();
        List<Bounds> names = Ui.get(() -> graph.lookupAll(".graph-lane-name").stream()
                .map(Node::getBoundsInParent)
                .toList());
        for (Bounds box : places(graph)) {
            Bounds ring = new BoundingBox(
                    box.getMinX() - 2.9, box.getMinY() - 2.9, box.getWidth() + 5.8, box.getHeight() + 5.8);
            assertEquals(List.of(), names.stream().filter(ring::intersects).toList());
        }
    }

    @Test
    void thingsMoveOnlyWhileSomethingWorks() {
        GraphView graph = show();
        Ui.run(() -> graph.setMotion(true));
        assertFalse(Ui.get(graph::moves));
        Ui.run(() -> graph.show(0, StepStatus.ACTING, ""));
        assertTrue(Ui.get(graph::moves));
        Ui.run(() -> graph.getScene().getPreferences().setReducedMotion(true));
        assertFalse(Ui.get(graph::moves), "who asks for less movement has it at once");
        Ui.run(() -> graph.getScene().getPreferences().setReducedMotion(false));
        assertTrue(Ui.get(graph::moves));
        Ui.run(() -> graph.show(0, StepStatus.DONE, ""));
        assertFalse(Ui.get(graph::moves));
    }

    /** The room that the cluster's page leaves below a long header, and in the smallest window. */
    @ParameterizedTest
    @CsvSource({"1006,262", "750,230"})
    void allOfAClusterIsSeenInWhateverRoomThereIsUntilTheUserZooms(int width, int height) throws Exception {
        try (PlayedBench bench = new PlayedBench(new PlayedClock())) {
            Plan whole = bench.prepare(Objects.requireNonNull(
                            bench.check(bench.firstDraft()).spec()))
                    .plan();
            GraphView graph = Ui.get(() -> new GraphView(
                    GraphModel.of(whole), whole, new PlanWords(Texts.in(Locale.ENGLISH)), new LaneLayout()));
            Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, new StackPane(graph), width, 500));
            Screenshots.settle(stage);
            assertEquals(List.of(), outside(graph));
            resize(stage, height);
            assertEquals(List.of(), outside(graph));
            press(graph, KeyCode.PLUS);
            double wide = wide(graph);
            resize(stage, 500);
            assertEquals(wide, wide(graph));
            Ui.run(stage::close);
        }
    }

    /** The toolkit forgets a closed window's colours, and complains of each that it looks for. */
    @Test
    void aGraphWhoseWindowClosesIsNotStyledAnyMore() {
        Ui.run(() -> {
            Stage stage = Screenshots.show(
                    Theme.LIGHT,
                    new StackPane(
                            new GraphView(model, plan, new PlanWords(Texts.in(Locale.ENGLISH)), new LaneLayout())),
                    1200,
                    700);
            UiThread.later(stage::close);
        });
        Ui.run(() -> {});
        Ui.run(() -> {});
    }

    private static void resize(Stage stage, int height) {
        Ui.run(() -> stage.setHeight(height));
        Ui.await("the window has its size", () -> stage.getScene().getHeight() == height);
        Screenshots.settle(stage);
    }

    /** Boxes that are not seen whole. */
    private static List<String> outside(GraphView graph) {
        return Ui.get(() -> graph.lookupAll(".graph-box").stream()
                .filter(box ->
                        !graph.getLayoutBounds().contains(graph.sceneToLocal(box.localToScene(box.getLayoutBounds()))))
                .map(Node::getAccessibleText)
                .toList());
    }

    private static double wide(GraphView graph) {
        return Ui.get(() -> graph.lookup(".graph-box")
                .localToScene(graph.lookup(".graph-box").getLayoutBounds())
                .getWidth());
    }

    private GraphView graph() {
        GraphView graph = new GraphView(model, plan, new PlanWords(Texts.in(Locale.ENGLISH)), new LaneLayout());
        graph.setMotion(false);
        graph.setOnPick(picked::add);
        return graph;
    }

    private GraphView show() {
        GraphView graph = Ui.get(this::graph);
        Ui.run(() -> Screenshots.show(Theme.LIGHT, new StackPane(graph), 1000, 400));
        return graph;
    }

    /** Without the glow of the one that has the focus, which comes when the toolkit likes. */
    private List<Bounds> places(GraphView graph) {
        return Ui.get(() -> model.groups().stream()
                .map(group -> graph.lookup("#graph-group-" + group.index()))
                .map(box -> box.localToParent(box.getLayoutBounds()))
                .toList());
    }

    private String ready(String id) {
        int total = model.groupOf(ordinal(id)).steps().size();
        return (total - 1) + " of " + total;
    }

    private Node box(GraphView graph, String id) {
        return Ui.get(
                () -> graph.lookup("#graph-group-" + model.groupOf(ordinal(id)).index()));
    }

    private static double height(GraphView graph, int group) {
        return Ui.get(() -> {
            // Not left to the next pulse: a box that was just made has no size before it.
            graph.getScene().getRoot().applyCss();
            graph.getScene().getRoot().layout();
            return graph.lookup("#graph-group-" + group).getLayoutBounds().getHeight();
        });
    }

    private int ordinal(String id) {
        return plan.ordinal(StepId.of(id)).orElseThrow();
    }

    private static boolean has(Node node, String pseudoClass) {
        return node.getPseudoClassStates().contains(PseudoClass.getPseudoClass(pseudoClass));
    }

    private static void press(GraphView graph, KeyCode code) {
        Ui.run(() ->
                Event.fireEvent(graph, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false)));
    }
}
