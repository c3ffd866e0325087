// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.graph.GraphLayout.Area;
import dev.hearth.ui.graph.GraphLayout.Result;
import dev.hearth.ui.graph.GraphLayout.Size;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Insets;
import javafx.geometry.NodeOrientation;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows a plan as a graph. The layout is computed once, and again when the user expands or collapses a group. A run
 * changes only pseudo-classes and texts.
 *
 * <p>Arrow keys move to the nearest group, Space and Enter expand or collapse it, plus and minus zoom, and 0 fits the
 * whole graph.
 */
public final class GraphView extends StackPane {
    /** The width of the toolbar, in pixels. */
    private static final double TOOLBAR_WIDTH = 40;

    private static final PseudoClass DIM = PseudoClass.getPseudoClass("dim");

    private final GraphModel model;
    private final Plan plan;
    private final PlanLabels labels;
    private final GraphLayout layout;
    private final Pane content = new Pane();
    /** Holds the lines, below the boxes. */
    private final Pane linkLayer = new Pane();

    private final GraphViewport viewport = new GraphViewport(content);
    private final GraphAnimation animation = new GraphAnimation(this::tick);
    private final StepStatus[] statuses;
    private final String[] stallCauses;
    private final BitSet expanded = new BitSet();
    private final List<StepGroupBox> boxes = new ArrayList<>();
    private IntFunction<LocalizableMessage> evidence = step -> LocalizableMessage.EMPTY;
    private final List<LinkLine> lines = new ArrayList<>();
    private Result layoutResult;
    private int selected = -1;
    private IntConsumer selectionListener = ordinal -> {};

    public GraphView(GraphModel model, Plan plan, PlanLabels labels, GraphLayout layout) {
        this.model = model;
        this.plan = plan;
        this.labels = labels;
        this.layout = layout;
        this.statuses = new StepStatus[plan.size()];
        java.util.Arrays.fill(statuses, StepStatus.WAITING);
        this.stallCauses = new String[plan.size()];
        java.util.Arrays.fill(stallCauses, "");
        setId("graph");
        getStyleClass().add("graph");
        // Time runs from left to right in every language.
        setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        setAccessibleRole(AccessibleRole.PARENT);
        setAccessibleText(labels.texts().get("graph.name"));
        setMinSize(120, 80);
        linkLayer.setPickOnBounds(false);
        getChildren().addAll(viewport, createToolbar());
        addEventHandler(KeyEvent.KEY_PRESSED, this::onKeyPressed);
        layoutResult = build();
        List<Node> children = List.copyOf(content.getChildren());
        content.getChildren().clear();
        UiThread.runLater(() -> attachIncrementally(children));
        // Animations are also off while the graph is not in a scene.
        sceneProperty()
                .flatMap(scene -> scene.getPreferences().reducedMotionProperty())
                .orElse(true)
                .subscribe(reducedMotion -> setAnimationsEnabled(!reducedMotion));
    }

    /**
     * Sets the listener that receives the ordinal (the index in the plan) of the step that the user selects.
     * {@link #select} does not notify it.
     */
    public void setOnSelected(IntConsumer listener) {
        selectionListener = listener;
    }

    /**
     * Sets the source of the evidence shown for completed steps.
     *
     * @param provider given a step's ordinal, returns what shows that the step is complete, or an empty message while
     *     it is not
     */
    public void setEvidence(IntFunction<LocalizableMessage> provider) {
        evidence = provider;
    }

    /**
     * Enables or disables the animation of running steps. It is disabled for screenshots and for users who prefer
     * reduced motion.
     */
    public void setAnimationsEnabled(boolean enabled) {
        animation.setEnabled(enabled);
        animation.setActive(isAnyStepRunning());
    }

    /** Returns whether an animation is running. */
    public boolean isAnimating() {
        return animation.isRunning();
    }

    /**
     * Updates the state of a step.
     *
     * @param stallCause the title of the problem that appears to stall the step, or empty
     */
    public void updateStep(int ordinal, StepStatus status, String stallCause) {
        if (statuses[ordinal] == status && stallCauses[ordinal].equals(stallCause)) {
            return;
        }
        statuses[ordinal] = status;
        stallCauses[ordinal] = stallCause;
        int group = model.groupOf(ordinal).index();
        boxes.get(group).updateStep(ordinal, status, stallCause);
        lines.stream()
                .filter(line -> line.link().from() == group || line.link().to() == group)
                .forEach(this::updateLine);
        animation.setActive(isAnyStepRunning());
    }

    /**
     * Selects a step and scrolls to it.
     *
     * @param ordinal the step, or -1 for none
     */
    public void select(int ordinal) {
        markSelected(ordinal);
        if (ordinal >= 0) {
            reveal(model.groupOf(ordinal).index());
        }
    }

    /** Like {@link #select}, but for automatic selections. It does not scroll if the user has panned or zoomed. */
    public void autoSelect(int ordinal) {
        if (viewport.isManual()) {
            markSelected(ordinal);
        } else {
            select(ordinal);
        }
    }

    private void markSelected(int ordinal) {
        boolean focused = boxes.stream().anyMatch(Node::isFocused);
        selected = ordinal;
        boxes.forEach(box -> box.select(ordinal));
        boxes.forEach(box -> box.setFocusTraversable(isCurrent(box)));
        highlight(-1);
        if (focused) {
            boxes.get(currentGroup()).requestFocus();
        }
    }

    /** Scrolls to a group's position in the layout, because a newly created box has no size yet. */
    private void reveal(int group) {
        Area area = layoutResult.boxes().get(group);
        viewport.reveal(new BoundingBox(area.x(), area.y(), area.width(), area.height()));
    }

    /** Expands or collapses a group. This is the only operation that moves boxes. */
    public void toggleExpanded(int group) {
        int focused = boxes.stream().map(Node::isFocused).toList().indexOf(true);
        expanded.flip(group);
        layoutResult = build();
        buildLinks();
        viewport.refit();
        reveal(group);
        if (focused >= 0) {
            boxes.get(focused).requestFocus();
        }
    }

    private Result build() {
        content.getChildren().clear();
        boxes.clear();
        for (StepGroup group : model.groups()) {
            StepGroupBox box = new StepGroupBox(group, plan, labels, expanded.get(group.index()));
            group.steps().forEach(step -> box.updateStep(step, statuses[step], stallCauses[step]));
            box.setHandlers(ordinal -> selectByUser(ordinal, box), () -> toggleExpanded(group.index()));
            box.hoverProperty().addListener((property, oldValue, hovering) -> highlight(hovering ? group.index() : -1));
            boxes.add(box);
        }
        Result result = layout.layOut(model.layoutInput(boxes.stream()
                .map(box -> new Size(box.layoutWidth(), box.layoutHeight()))
                .toList()));
        result.lanes().forEach(this::addLane);
        content.getChildren().add(linkLayer);
        for (int lane = 0; lane < result.lanes().size(); lane++) {
            addLaneLabel(
                    result.lanes().get(lane),
                    lane < model.lanes().size()
                            ? labels.lane(model.lanes().get(lane))
                            : labels.texts().get("graph.lane.then"));
        }
        for (StepGroupBox box : boxes) {
            Area area = result.boxes().get(box.group().index());
            setArea(box, area);
            content.getChildren().add(box);
        }
        content.setPrefSize(result.width(), result.height());
        boxes.forEach(box -> box.select(selected));
        boxes.forEach(box -> box.setFocusTraversable(isCurrent(box)));
        return result;
    }

    /**
     * Adds the boxes in one event and the lines in the next. Adding everything in one frame would block the UI for too
     * long.
     */
    private void attachIncrementally(List<Node> children) {
        if (content.getChildren().isEmpty()) {
            content.getChildren().addAll(children);
            applyCssIfShowing(content);
            UiThread.runLater(() -> {
                buildLinks();
                applyCssIfShowing(linkLayer);
            });
        }
    }

    /**
     * Applies CSS to a node before its first frame, but only while the window is showing. A window that has been closed
     * in the meantime draws no frames and no longer has the theme's colours.
     */
    private static void applyCssIfShowing(Node node) {
        if (node.getScene() != null
                && node.getScene().getWindow() != null
                && node.getScene().getWindow().isShowing()) {
            node.applyCss();
        }
    }

    private void buildLinks() {
        lines.clear();
        for (int i = 0; i < model.links().size(); i++) {
            LinkLine line = new LinkLine(
                    model.links().get(i),
                    layoutResult.paths().get(i),
                    labels,
                    evidence(model.links().get(i)));
            lines.add(line);
            updateLine(line);
        }
        linkLayer.getChildren().setAll(lines);
        highlight(-1);
    }

    private void addLane(Area area) {
        Region band = new Region();
        band.getStyleClass().add("graph-lane");
        setArea(band, area);
        content.getChildren().add(band);
    }

    /** Adds the label above the lines, which would strike through it, and below the boxes and their focus rings. */
    private void addLaneLabel(Area area, String name) {
        Label label = new Label(name);
        label.setMouseTransparent(true);
        label.getStyleClass().add("graph-lane-name");
        // Keep the lane label visible when the graph is panned.
        label.layoutXProperty().bind(viewport.leftProperty().add(area.x() + 6));
        label.setLayoutY(area.y());
        content.getChildren().add(label);
    }

    private static void setArea(Region region, Area area) {
        region.setMinSize(area.width(), area.height());
        region.setPrefSize(area.width(), area.height());
        region.setMaxSize(area.width(), area.height());
        region.relocate(area.x(), area.y());
    }

    /** Returns whether the box is the tab stop: the box of the selected step, or else the first. */
    private boolean isCurrent(StepGroupBox box) {
        return box.group().index()
                == (selected < 0 ? 0 : model.groupOf(selected).index());
    }

    private void selectByUser(int ordinal, StepGroupBox box) {
        select(ordinal);
        box.requestFocus();
        selectionListener.accept(ordinal);
    }

    /**
     * Returns the evidence that a link's dependency is satisfied. It is taken from the last step of the source group
     * that has evidence, because the earlier steps only prepare for that one.
     */
    private Supplier<LocalizableMessage> evidence(StepGroupLink link) {
        return () -> model.groups().get(link.from()).steps().reversed().stream()
                .map(evidence::apply)
                .filter(message -> !message.isEmpty())
                .findFirst()
                .orElse(LocalizableMessage.EMPTY);
    }

    private void updateLine(LinkLine line) {
        line.updateStatus(
                boxes.get(line.link().from()).state().status(),
                boxes.get(line.link().to()).state().status());
    }

    private boolean isAnyStepRunning() {
        for (StepStatus status : statuses) {
            if (status.isRunning()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Highlights the lines of the selected group. Hovering highlights all dependencies and dependants of a group and
     * dims the rest.
     */
    private void highlight(int hovered) {
        int group =
                hovered >= 0 ? hovered : selected >= 0 ? model.groupOf(selected).index() : -1;
        boolean dimOthers = hovered >= 0;
        BitSet upstream = dimOthers ? model.upstream(group) : new BitSet();
        BitSet downstream = dimOthers ? model.downstream(group) : new BitSet();
        for (StepGroupBox box : boxes) {
            int index = box.group().index();
            box.pseudoClassStateChanged(
                    DIM, dimOthers && index != group && !upstream.get(index) && !downstream.get(index));
        }
        for (LinkLine line : lines) {
            StepGroupLink link = line.link();
            boolean highlighted = link.from() == group
                    || link.to() == group
                    || (upstream.get(link.from()) && upstream.get(link.to()))
                    || (downstream.get(link.from()) && downstream.get(link.to()));
            line.setHighlight(highlighted, dimOthers && !highlighted);
        }
    }

    private void tick(int ticks) {
        for (StepGroupBox box : boxes) {
            box.setSpinnerAngle(ticks * 30.0 % 360);
        }
    }

    private void onKeyPressed(KeyEvent event) {
        switch (event.getCode()) {
            case LEFT -> navigate(GraphKeyNavigation.Direction.LEFT);
            case RIGHT -> navigate(GraphKeyNavigation.Direction.RIGHT);
            case UP -> navigate(GraphKeyNavigation.Direction.UP);
            case DOWN -> navigate(GraphKeyNavigation.Direction.DOWN);
            case SPACE, ENTER -> toggleExpanded(currentGroup());
            case PLUS, ADD, EQUALS -> viewport.zoom(1.2);
            case MINUS, SUBTRACT -> viewport.zoom(1 / 1.2);
            case DIGIT0, NUMPAD0 -> viewport.fitAll();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private int currentGroup() {
        return selected < 0 ? 0 : model.groupOf(selected).index();
    }

    private void navigate(GraphKeyNavigation.Direction direction) {
        StepGroupBox currentBox = boxes.get(currentGroup());
        int stepIndex = currentBox.group().steps().indexOf(selected)
                + (direction == GraphKeyNavigation.Direction.DOWN ? 1 : -1);
        if (currentBox.isExpanded()
                && (direction == GraphKeyNavigation.Direction.DOWN || direction == GraphKeyNavigation.Direction.UP)
                && stepIndex >= 0
                && stepIndex < currentBox.group().steps().size()) {
            selectByUser(currentBox.group().steps().get(stepIndex), currentBox);
        } else {
            GraphKeyNavigation.neighbour(layoutResult, currentGroup(), direction)
                    .ifPresent(next -> selectByUser(boxes.get(next).mostRelevantStep(), boxes.get(next)));
        }
    }

    private Node createToolbar() {
        VBox toolbar = new VBox(
                createToolButton("graph-zoom-out", Icon.ZOOM_OUT, () -> viewport.zoom(1 / 1.2)),
                createToolButton("graph-zoom-in", Icon.ZOOM_IN, () -> viewport.zoom(1.2)),
                createToolButton("graph-fit", Icon.FIT, viewport::fitAll));
        toolbar.getStyleClass().add("graph-tools");
        toolbar.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        StackPane.setAlignment(toolbar, Pos.TOP_RIGHT);
        // Place the toolbar next to the graph, so that it hides nothing.
        StackPane.setMargin(viewport, new Insets(0, TOOLBAR_WIDTH, 0, 0));
        return toolbar;
    }

    private Button createToolButton(String id, Icon icon, Runnable action) {
        Button button = new Button("", icon.create());
        button.setId(id);
        button.getStyleClass().addAll("flat", "button-icon", "graph-tool");
        String name = labels.texts().get(id.replace('-', '.'));
        button.setAccessibleText(name);
        LazyTooltip.install(button, name);
        button.setOnAction(event -> action.run());
        return button;
    }
}
