// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.testing.DeterministicAdapters;
import dev.hearth.ui.testing.DeterministicClock;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAction;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxRobot;

@ExtendWith(HeadlessToolkit.class)
class GraphViewIT {
    private final Plan plan = SamplePlans.servers(3);
    private final GraphModel model = GraphModel.of(plan);
    private final List<Integer> selections = new ArrayList<>();

    @Test
    void statusUpdatesChangePseudoClassesWithoutMovingBoxes() {
        GraphView graph = show();
        Node box = box(graph, "node1/start-server");
        List<Bounds> before = boxBounds(graph);
        Fx.run(() -> plan.steps()
                .forEach(step -> graph.updateStep(ordinal(step.info().id().value()), StepStatus.DONE, "")));
        assertTrue(hasPseudoClass(box, "done"));
        assertFalse(hasPseudoClass(box, "waiting"));
        Fx.run(() -> graph.updateStep(ordinal("node1/config"), StepStatus.FAILED, ""));
        assertTrue(hasPseudoClass(box, "failed"), "a group fails if one of its steps fails");
        assertEquals(
                "k3s, node1, Failed · 5 of 6".replace("5 of 6", allButOneReady("node1/config")),
                Fx.get(box::getAccessibleText));
        assertEquals(before, boxBounds(graph));
    }

    @Test
    void arrowKeysNavigateAndSpaceExpands() {
        GraphView graph = show();
        Fx.run(() -> graph.select(ordinal("node1/connect")));
        press(graph, KeyCode.RIGHT);
        assertEquals("k3s", model.groupOf(selections.getLast()).component());
        assertEquals("node1", model.groupOf(selections.getLast()).lane());
        int group = model.groupOf(selections.getLast()).index();
        double collapsedHeight = height(graph, group);
        press(graph, KeyCode.SPACE);
        assertTrue(height(graph, group) > collapsedHeight + 60);
        Fx.run(() -> graph.select(ordinal("node1/upload-k3s")));
        press(graph, KeyCode.DOWN);
        assertEquals(
                1,
                model.groupOf(selections.getLast()).steps().indexOf(selections.getLast()),
                "in an expanded group, the arrow key selects the next step");
        press(graph, KeyCode.SPACE);
        assertEquals(collapsedHeight, height(graph, group));
    }

    @Test
    void toggleButtonWorksWithMouseAndScreenReader() {
        GraphView graph = show();
        int group = model.groupOf(ordinal("node1/config")).index();
        double collapsedHeight = height(graph, group);
        new FxRobot().clickOn(Fx.get(() -> graph.lookup("#graph-toggle-" + group)));
        assertTrue(height(graph, group) > collapsedHeight + 60);
        assertEquals(List.of(), selections, "expanding a group selects none of its steps");
        Fx.run(() -> graph.lookup("#graph-toggle-" + group).executeAccessibleAction(AccessibleAction.FIRE));
        assertEquals(collapsedHeight, height(graph, group));
    }

    @Test
    void revealsExpandedGroupAndKeepsFocus() {
        GraphView graph = show();
        Fx.run(() -> graph.select(ordinal("node1/connect")));
        for (int i = 0; i < 5; i++) {
            press(graph, KeyCode.PLUS);
        }
        int last = model.groups().size() - 1;
        Fx.run(() -> {
            box(graph, "node1/connect").requestFocus();
            graph.toggleExpanded(last);
            Node expanded = Objects.requireNonNull(graph.lookup("#graph-group-" + last));
            assertTrue(graph.localToScene(graph.getLayoutBounds()).contains(expanded.localToScene(1, 1)));
            assertTrue(box(graph, "node1/connect").isFocused());
        });
    }

    @Test
    void autoSelectionDoesNotScrollAfterUserZooms() {
        GraphView graph = show();
        for (int i = 0; i < 5; i++) {
            press(graph, KeyCode.PLUS);
        }
        Fx.run(() -> graph.select(ordinal("node1/connect")));
        Point2D position = scenePosition(graph, "node1/connect");
        Fx.run(() -> graph.autoSelect(ordinal("cluster/verify")));
        assertEquals(position, scenePosition(graph, "node1/connect"));
        Fx.run(() -> graph.select(ordinal("cluster/verify")));
        assertFalse(position.equals(scenePosition(graph, "node1/connect")));
    }

    /** Returns the position of a step's box in the scene. */
    private Point2D scenePosition(GraphView graph, String step) {
        return Fx.get(() -> box(graph, step).localToScene(0, 0));
    }

    /** The focus ring is 3 pixels wide. Touching it does not count as overlapping. */
    @Test
    void laneLabelsDoNotOverlapFocusRings() {
        GraphView graph = show();
        List<Bounds> names = Fx.get(() -> graph.lookupAll(".graph-lane-name").stream()
                .map(Node::getBoundsInParent)
                .toList());
        for (Bounds box : boxBounds(graph)) {
            Bounds ring = new BoundingBox(
                    box.getMinX() - 2.9, box.getMinY() - 2.9, box.getWidth() + 5.8, box.getHeight() + 5.8);
            assertEquals(List.of(), names.stream().filter(ring::intersects).toList());
        }
    }

    @Test
    void animatesOnlyWhileStepIsRunning() {
        GraphView graph = show();
        Fx.run(() -> graph.setAnimationsEnabled(true));
        assertFalse(Fx.get(graph::isAnimating));
        Fx.run(() -> graph.updateStep(0, StepStatus.ACTING, ""));
        assertTrue(Fx.get(graph::isAnimating));
        Fx.run(() -> graph.getScene().getPreferences().setReducedMotion(true));
        assertFalse(Fx.get(graph::isAnimating), "reduced motion takes effect immediately");
        Fx.run(() -> graph.getScene().getPreferences().setReducedMotion(false));
        assertTrue(Fx.get(graph::isAnimating));
        Fx.run(() -> graph.updateStep(0, StepStatus.DONE, ""));
        assertFalse(Fx.get(graph::isAnimating));
    }

    /** The sizes are the space on the cluster page below a long header, and in the smallest window. */
    @ParameterizedTest
    @CsvSource({"1006,262", "750,230"})
    void fitsWholeGraphUntilUserZooms(int width, int height) throws Exception {
        try (DeterministicAdapters adapters = new DeterministicAdapters(new DeterministicClock())) {
            Plan fullPlan = adapters.useCases()
                    .buildCluster()
                    .plan(Objects.requireNonNull(ClusterDraftValidator.validate(adapters.initialDraft())
                            .spec()))
                    .plan();
            GraphView graph = Fx.get(() -> new GraphView(
                    GraphModel.of(fullPlan),
                    fullPlan,
                    new PlanLabels(Texts.forLocale(Locale.ENGLISH)),
                    new LaneLayout()));
            Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, new StackPane(graph), width, 500));
            Screenshots.settle(stage);
            assertEquals(List.of(), clippedBoxes(graph));
            resize(stage, height);
            assertEquals(List.of(), clippedBoxes(graph));
            press(graph, KeyCode.PLUS);
            double zoomedWidth = firstBoxWidth(graph);
            resize(stage, 500);
            assertEquals(zoomedWidth, firstBoxWidth(graph));
            Fx.run(stage::close);
        }
    }

    /** JavaFX discards the colours of a closed window and logs a warning for each one that is looked up. */
    @Test
    void doesNotApplyCssAfterWindowCloses() {
        Fx.run(() -> {
            Stage stage = Screenshots.show(
                    Theme.LIGHT,
                    new StackPane(new GraphView(
                            model, plan, new PlanLabels(Texts.forLocale(Locale.ENGLISH)), new LaneLayout())),
                    1200,
                    700);
            UiThread.runLater(stage::close);
        });
        Fx.run(() -> {});
        Fx.run(() -> {});
    }

    private static void resize(Stage stage, int height) {
        Fx.run(() -> stage.setHeight(height));
        Fx.await("the window is resized", () -> stage.getScene().getHeight() == height);
        Screenshots.settle(stage);
    }

    /** Returns the boxes that are not fully visible. */
    private static List<String> clippedBoxes(GraphView graph) {
        return Fx.get(() -> graph.lookupAll(".graph-box").stream()
                .filter(box ->
                        !graph.getLayoutBounds().contains(graph.sceneToLocal(box.localToScene(box.getLayoutBounds()))))
                .map(Node::getAccessibleText)
                .toList());
    }

    private static double firstBoxWidth(GraphView graph) {
        return Fx.get(() -> graph.lookup(".graph-box")
                .localToScene(graph.lookup(".graph-box").getLayoutBounds())
                .getWidth());
    }

    private GraphView graph() {
        GraphView graph = new GraphView(model, plan, new PlanLabels(Texts.forLocale(Locale.ENGLISH)), new LaneLayout());
        graph.setAnimationsEnabled(false);
        graph.setOnSelected(selections::add);
        return graph;
    }

    private GraphView show() {
        GraphView graph = Fx.get(this::graph);
        Fx.run(() -> Screenshots.show(Theme.LIGHT, new StackPane(graph), 1000, 400));
        return graph;
    }

    /** Returns the bounds without the focus glow, whose timing is up to JavaFX. */
    private List<Bounds> boxBounds(GraphView graph) {
        return Fx.get(() -> model.groups().stream()
                .map(group -> graph.lookup("#graph-group-" + group.index()))
                .map(box -> box.localToParent(box.getLayoutBounds()))
                .toList());
    }

    private String allButOneReady(String id) {
        int total = model.groupOf(ordinal(id)).steps().size();
        return (total - 1) + " of " + total;
    }

    private Node box(GraphView graph, String id) {
        return Fx.get(
                () -> graph.lookup("#graph-group-" + model.groupOf(ordinal(id)).index()));
    }

    private static double height(GraphView graph, int group) {
        return Fx.get(() -> {
            // Do not wait for the next pulse: a newly created box has no size until then.
            graph.getScene().getRoot().applyCss();
            graph.getScene().getRoot().layout();
            return graph.lookup("#graph-group-" + group).getLayoutBounds().getHeight();
        });
    }

    private int ordinal(String id) {
        return plan.ordinal(StepId.of(id)).orElseThrow();
    }

    private static boolean hasPseudoClass(Node node, String pseudoClass) {
        return node.getPseudoClassStates().contains(PseudoClass.getPseudoClass(pseudoClass));
    }

    private static void press(GraphView graph, KeyCode code) {
        KeyboardDriver.pressChordOn(graph, code);
    }
}
