// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.ProblemText;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.graph.StatusStyle;
import dev.hearth.ui.graph.StepGroup;
import dev.hearth.ui.graph.StepGroupState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import javafx.css.PseudoClass;
import javafx.event.EventTarget;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TreeCell;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;

/** Lists the same groups and steps as the graph, for keyboard use, screen readers and reading. */
public final class StepList extends TreeView<StepList.Item> {
    /** Minimum width in pixels at which text is shown beside a step's name. */
    private static final double MIN_WIDTH_FOR_SIDE_TEXT = 190;

    private final PlanLabels labels;
    private final IntFunction<StepState> states;
    private final List<TreeItem<Item>> groups = new ArrayList<>();
    private final List<TreeItem<Item>> steps = new ArrayList<>();
    private final List<Cell> cells = new ArrayList<>();
    private final GraphModel graph;
    private boolean syncing;
    /** Whether the user has scrolled. The list then keeps its position until a step is selected. */
    private boolean userScrolled;
    /** The step to scroll to. */
    private int scrollTarget;
    /** The number of scroll attempts left. At the first attempt, newly expanded rows have no height yet. */
    private int remainingScrolls;

    /**
     * Identifies a row. It is constant during a run, because JavaFX lays out the whole list again when an item's value
     * changes.
     *
     * @param step the ordinal, or -1 for a group's row
     */
    public record Item(StepGroup group, int step, String title) {}

    /**
     * The current state of a row.
     *
     * @param stalled whether the step seems stalled
     * @param side the text on the right: the ready count, the duration or the activity
     * @param stallReason what a stalled step seems to be waiting for, otherwise empty
     */
    private record Row(StepStatus status, boolean stalled, String side, String stallReason) {}

    /**
     * Creates the list.
     *
     * @param states returns the current state of a step by ordinal
     * @param onPick receives the ordinal of the step that the user selected here
     */
    public StepList(PlanLabels labels, IntFunction<StepState> states, GraphModel graph, Plan plan, IntConsumer onPick) {
        this.labels = labels;
        this.states = states;
        this.graph = graph;
        setId("run-steps");
        getStyleClass().addAll("dense", "run-steps");
        setAccessibleText(labels.texts().get("run.steps"));
        setShowRoot(false);
        setFixedCellSize(26);
        TreeItem<Item> root = new TreeItem<>();
        for (int i = 0; i < plan.size(); i++) {
            steps.add(new TreeItem<>(new Item(graph.groupOf(i), i, labels.step(plan.info(i)))));
        }
        for (StepGroup group : graph.groups()) {
            String title =
                    group.lane().equals(GraphModel.CLUSTER_LANE) ? labels.group(group) : labels.groupInLane(group);
            TreeItem<Item> item = new TreeItem<>(new Item(group, -1, title));
            group.steps().forEach(step -> item.getChildren().add(steps.get(step)));
            groups.add(item);
            root.getChildren().add(item);
        }
        setRoot(root);
        setCellFactory(view -> new Cell());
        getSelectionModel().selectedItemProperty().subscribe(item -> {
            if (item != null && !syncing) {
                Item value = item.getValue();
                syncing = true;
                onPick.accept(
                        value.step() >= 0 ? value.step() : value.group().steps().getFirst());
                syncing = false;
            }
        });
        // Use a filter, because the list consumes the scroll events that it handles.
        addEventFilter(ScrollEvent.SCROLL, scroll -> userScrolled |= scroll.getDeltaY() != 0);
        addEventFilter(MouseEvent.MOUSE_PRESSED, press -> userScrolled |= isOnScrollBar(press.getTarget()));
    }

    private static boolean isOnScrollBar(EventTarget target) {
        return target instanceof Node node && (node instanceof ScrollBar || isOnScrollBar(node.getParent()));
    }

    /** Lists only the groups that have a matching step. */
    public void showOnly(IntPredicate matches) {
        List<TreeItem<Item>> matching = groups.stream()
                .filter(group -> group.getValue().group().steps().stream().anyMatch(matches::test))
                .toList();
        if (!matching.equals(getRoot().getChildren())) {
            boolean wasSyncing = syncing;
            syncing = true;
            getSelectionModel().clearSelection();
            getRoot().getChildren().setAll(matching);
            syncing = wasSyncing;
            userScrolled = false;
        }
    }

    private String stallCause(int step) {
        return states.apply(step)
                .currentSuspectedCause()
                .map(problem -> ProblemText.of(problem, labels.texts()).title())
                .orElse("");
    }

    public void onStepChanged(int ordinal) {
        StepGroup group = graph.groupOf(ordinal);
        for (Cell cell : cells) {
            Item value = cell.getItem();
            if (value != null
                    && (value.step() == ordinal
                            || (value.step() < 0 && value.group().equals(group)))) {
                cell.draw(value);
            }
        }
    }

    private Row row(Item value) {
        int step = value.step();
        if (step < 0) {
            StepGroup group = value.group();
            StepGroupState state = StepGroupState.of(group.steps().stream()
                    .map(each -> states.apply(each).status())
                    .toList());
            return new Row(
                    state.status(),
                    group.steps().stream().anyMatch(each -> !stallCause(each).isEmpty()),
                    state.ready() + "/" + state.total(),
                    "");
        }
        StepStatus status = states.apply(step).status();
        String side = status.isReady()
                ? states.apply(step).duration().map(PlanLabels::formatDuration).orElse("")
                : status == StepStatus.WAITING ? "" : labels.status(status);
        String cause = stallCause(step);
        return new Row(
                status,
                !cause.isEmpty(),
                cause.isEmpty() ? side : labels.stalledShort(),
                cause.isEmpty() ? "" : labels.stalled(cause));
    }

    /**
     * Selects and reveals a step that the user selected elsewhere, without notifying the model. A step selected in this
     * list is already visible.
     */
    public void show(int ordinal) {
        if (!syncing) {
            userScrolled = false;
            follow(ordinal);
        }
    }

    /** Like {@link #show}, for an automatic selection. If the user has scrolled, the position is kept. */
    public void follow(int ordinal) {
        if (ordinal < 0) {
            return;
        }
        TreeItem<Item> group = groups.get(graph.groupOf(ordinal).index());
        if (!getRoot().getChildren().contains(group)) {
            return;
        }
        syncing = true;
        group.setExpanded(group.isExpanded() || !userScrolled);
        getSelectionModel().select(getRow(group.isExpanded() ? steps.get(ordinal) : group));
        syncing = false;
        if (userScrolled) {
            return;
        }
        boolean scrollPending = remainingScrolls > 0;
        scrollTarget = ordinal;
        remainingScrolls = 2;
        if (!scrollPending) {
            UiThread.runLater(this::scrollToTarget);
        }
    }

    /**
     * Scrolls with three rows of context. Near the end it scrolls to the very end, because the last rows may be
     * positioned with a stale height.
     */
    private void scrollToTarget() {
        if (userScrolled) {
            remainingScrolls = 0;
            return;
        }
        layout();
        int row = getRow(steps.get(scrollTarget));
        scrollTo(row + 4 >= getExpandedItemCount() ? getExpandedItemCount() : Math.max(0, row - 3));
        if (--remainingScrolls > 0) {
            UiThread.runLater(this::scrollToTarget);
        }
    }

    private final class Cell extends TreeCell<Item> {
        private final FontIcon icon = StatusStyle.createIcon(StepStatus.WAITING);
        private final Label title = new Label();
        private final Label side = new Label();
        private final HBox content = new HBox(6, icon, title, side);

        Cell() {
            cells.add(this);
            content.getStyleClass().add("run-step");
            title.setMinWidth(0);
            title.setTextOverrun(OverrunStyle.ELLIPSIS);
            title.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(title, Priority.ALWAYS);
            side.setMinWidth(Region.USE_PREF_SIZE);
            // In a narrow list, the icon conveys the status and leaves the space to the name.
            side.visibleProperty().bind(StepList.this.widthProperty().greaterThan(MIN_WIDTH_FOR_SIDE_TEXT));
            side.managedProperty().bind(side.visibleProperty());
            side.getStyleClass().add("run-side");
            content.setMinWidth(0);
            content.setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Item value, boolean empty) {
            super.updateItem(value, empty);
            Item shown = empty ? null : value;
            setGraphic(shown == null ? null : content);
            pseudoClassStateChanged(PseudoClass.getPseudoClass("group"), shown != null && shown.step() < 0);
            if (shown != null) {
                draw(shown);
            }
        }

        void draw(Item value) {
            Row shown = row(value);
            StatusStyle.apply(icon, shown.status());
            StatusStyle.apply(content, shown.status());
            if (shown.stalled()) {
                StatusStyle.markStalled(icon);
                StatusStyle.markStalled(content);
            }
            LazyTooltip.install(
                    this,
                    () -> shown.stallReason().isEmpty() && title.getWidth() < title.prefWidth(-1)
                            ? value.title()
                            : shown.stallReason());
            title.setText(value.title());
            side.setText(shown.side());
            setAccessibleText(value.title() + ", " + labels.status(shown.status()) + ", "
                    + (shown.stallReason().isEmpty() ? shown.side() : shown.stallReason()));
        }
    }
}
