// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.ui.fx.Fonts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.TextMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.kordamp.ikonli.javafx.FontIcon;

/**
 * Shows a group as a card with its title and state, and its steps when expanded. After construction, only
 * pseudo-classes and texts change. The box measures and places its texts itself, because a graph has two dozen boxes
 * and would take a third longer to appear if they were built from labels and buttons.
 */
final class StepGroupBox extends Region {
    /** An expanded box is wider, because step titles are longer than group titles. */
    private static final double MIN_EXPANDED_WIDTH = 206;
    /** The width of the first row without the title (the component icon and spacing), in pixels. */
    private static final double TITLE_PADDING = 36;
    /** The width of the second row without the state text (the status icon, the button and spacing), in pixels. */
    private static final double STATE_PADDING = 52;

    static final double HEADER_HEIGHT = 37;
    static final double ROW_HEIGHT = 22;
    private static final double BOTTOM_PADDING = 6;
    private static final double LEFT_PADDING = 7;
    private static final double GAP = 4;
    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");

    private final StepGroup group;
    private final PlanLabels labels;
    private final boolean expanded;
    private final double width;
    private final Text title;
    private final Text stateText = new Text();
    private final FontIcon componentIcon;
    private final ToggleControl toggleButton;
    private final FontIcon statusIcon = StatusStyle.createIcon(StepStatus.WAITING);
    private final List<StepStatus> statuses = new ArrayList<>();
    /** One label per step. Empty while the box is collapsed. */
    private final List<Label> rows = new ArrayList<>();
    /** The titles of the problems that appear to stall steps, by step ordinal. */
    private final SortedMap<Integer, String> stallCauses = new TreeMap<>();

    private StepGroupState groupState;

    StepGroupBox(StepGroup group, Plan plan, PlanLabels labels, boolean expanded) {
        this.group = group;
        this.labels = labels;
        this.expanded = expanded;
        this.width = Math.max(
                TITLE_PADDING + TextMetrics.maxWidth(List.of(labels.group(group)), "Inter Medium", 13),
                STATE_PADDING
                        + TextMetrics.maxWidth(
                                labels.possibleStateLabels(group.steps().size()), Fonts.TEXT, 11));
        setId("graph-group-" + group.index());
        getStyleClass().add("graph-box");
        setAccessibleRole(AccessibleRole.BUTTON);
        title = new Text(labels.group(group));
        title.getStyleClass().addAll("text", "graph-title");
        stateText.getStyleClass().addAll("text", "graph-state");
        componentIcon = StatusStyle.groupIcon(group.component()).create("graph-component");
        toggleButton = new ToggleControl(
                expanded ? Icon.COLLAPSE : Icon.EXPAND,
                labels.texts().get(expanded ? "graph.collapse" : "graph.expand"));
        toggleButton.setId("graph-toggle-" + group.index());
        getChildren().addAll(componentIcon, title, statusIcon, stateText, toggleButton);
        for (int step : group.steps()) {
            statuses.add(StepStatus.WAITING);
            if (expanded) {
                rows.add(createRow(labels.step(plan.info(step))));
            }
        }
        getChildren().addAll(rows);
        groupState = StepGroupState.of(statuses);
        refresh();
    }

    @Override
    protected void layoutChildren() {
        double titleHeight = Math.max(componentIcon.prefHeight(-1), title.prefHeight(-1));
        double stateHeight = Math.max(toggleButton.prefHeight(-1), stateText.prefHeight(-1));
        double top = snapPositionY((HEADER_HEIGHT - titleHeight - stateHeight) / 2);
        double endX = layOutAt(componentIcon, LEFT_PADDING, top, titleHeight);
        layOutAt(title, endX + GAP, top, titleHeight);
        endX = layOutAt(statusIcon, LEFT_PADDING, top + titleHeight, stateHeight);
        layOutAt(stateText, endX + GAP, top + titleHeight, stateHeight);
        double buttonWidth = toggleButton.prefWidth(-1);
        layoutInArea(
                toggleButton,
                getWidth() - 2 - buttonWidth,
                top + titleHeight,
                buttonWidth,
                stateHeight,
                0,
                HPos.LEFT,
                VPos.CENTER);
        double y = HEADER_HEIGHT;
        for (Label row : rows) {
            layoutInArea(row, 0, y, getWidth(), ROW_HEIGHT, 0, HPos.LEFT, VPos.CENTER);
            y += ROW_HEIGHT;
        }
    }

    /** Lays out a node and returns its right edge. */
    private double layOutAt(Node node, double x, double y, double height) {
        double width = node.prefWidth(-1);
        layoutInArea(node, x, y, width, height, 0, HPos.LEFT, VPos.CENTER);
        return x + width;
    }

    private static Label createRow(String title) {
        Label row = new Label(title, StatusStyle.createIcon(StepStatus.WAITING));
        row.getStyleClass().add("graph-step");
        row.setMinHeight(ROW_HEIGHT);
        row.setMaxSize(Double.MAX_VALUE, ROW_HEIGHT);
        return row;
    }

    /** The expand and collapse button, which gives the mouse and screen readers the action of the Space key. */
    private static final class ToggleControl extends StackPane {
        private Runnable onToggle = () -> {};

        ToggleControl(Icon icon, String name) {
            super(icon.create());
            getStyleClass().add("graph-toggle");
            setAccessibleRole(AccessibleRole.BUTTON);
            setAccessibleText(name);
            setOnMouseClicked(click -> {
                click.consume();
                onToggle.run();
            });
        }

        @Override
        public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
            if (action == AccessibleAction.FIRE) {
                onToggle.run();
            } else {
                super.executeAccessibleAction(action, parameters);
            }
        }
    }

    double layoutWidth() {
        return expanded ? Math.max(MIN_EXPANDED_WIDTH, width) : width;
    }

    double layoutHeight() {
        return expanded ? HEADER_HEIGHT + rows.size() * ROW_HEIGHT + BOTTOM_PADDING : HEADER_HEIGHT;
    }

    StepGroup group() {
        return group;
    }

    boolean isExpanded() {
        return expanded;
    }

    StepGroupState state() {
        return groupState;
    }

    /**
     * Sets the click handlers.
     *
     * @param onSelect receives the ordinal of the clicked step
     */
    void setHandlers(IntConsumer onSelect, Runnable onToggle) {
        setOnMouseClicked(click -> {
            if (click.getButton() == MouseButton.PRIMARY && click.isStillSincePress()) {
                if (click.getClickCount() == 2) {
                    onToggle.run();
                } else {
                    onSelect.accept(stepAt(click.getPickResult().getIntersectedNode()));
                }
            }
        });
        toggleButton.onToggle = onToggle;
    }

    private int stepAt(Node clicked) {
        for (Node node = clicked; node != null && node != this; node = node.getParent()) {
            if (node instanceof Label label && rows.contains(label)) {
                return group.steps().get(rows.indexOf(label));
            }
        }
        return mostRelevantStep();
    }

    /** Returns the step that matters most: a failed one, a running one, the next one, or else the last. */
    int mostRelevantStep() {
        StepStatus status = groupState.status();
        int index = status.isReady() ? statuses.size() - 1 : statuses.indexOf(status);
        return group.steps().get(index);
    }

    /**
     * Updates the state of a step.
     *
     * @param stallCause the title of the problem that appears to stall the step, or empty
     */
    void updateStep(int ordinal, StepStatus status, String stallCause) {
        int index = group.steps().indexOf(ordinal);
        statuses.set(index, status);
        if (stallCause.isEmpty()) {
            stallCauses.remove(ordinal);
        } else {
            stallCauses.put(ordinal, stallCause);
        }
        if (expanded) {
            updateStep(rows.get(index), status, !stallCause.isEmpty());
        }
        groupState = StepGroupState.of(statuses);
        refresh();
    }

    private static void updateStep(Label row, StepStatus status, boolean stalled) {
        StatusStyle.apply((FontIcon) row.getGraphic(), status);
        StatusStyle.apply(row, status);
        if (stalled) {
            StatusStyle.markStalled(row.getGraphic());
            StatusStyle.markStalled(row);
        }
    }

    private void refresh() {
        StatusStyle.apply(this, groupState.status());
        StatusStyle.apply(statusIcon, groupState.status());
        boolean stalled = groupState.status().isRunning() && !stallCauses.isEmpty();
        if (stalled) {
            StatusStyle.markStalled(this);
            StatusStyle.markStalled(statusIcon);
        }
        String description =
                stalled ? this.labels.stalled(stallCauses.firstEntry().getValue()) : this.labels.state(groupState);
        stateText.setText(stalled ? this.labels.stalledShort() : this.labels.shortLabel(groupState));
        setAccessibleText(this.labels.groupInLane(group) + ", " + description);
    }

    /**
     * Marks the selection.
     *
     * @param step the ordinal of the selected step; a step of another group deselects this one
     */
    void select(int step) {
        pseudoClassStateChanged(SELECTED, group.steps().contains(step));
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).pseudoClassStateChanged(SELECTED, group.steps().get(i) == step);
        }
    }

    /**
     * Rotates the status icon while the group is running.
     *
     * @param angle the angle in degrees
     */
    void setSpinnerAngle(double angle) {
        statusIcon.setRotate(groupState.status() == StepStatus.ACTING && stallCauses.isEmpty() ? angle : 0);
    }
}
