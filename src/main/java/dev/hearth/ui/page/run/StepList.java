// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.Group;
import dev.hearth.ui.graph.GroupState;
import dev.hearth.ui.graph.PlanWords;
import dev.hearth.ui.graph.StatusLook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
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

/** The same groups and steps as in the graph, as a list: for the keyboard, for screen readers and for reading. */
final class StepList extends TreeView<StepList.Place> {
    /** Width from which there is room beside a name, in pixels. */
    private static final double SIDE = 190;

    private final RunViewModel model;
    private final List<TreeItem<Place>> groups = new ArrayList<>();
    private final List<TreeItem<Place>> steps = new ArrayList<>();
    private final List<Cell> cells = new ArrayList<>();
    private final GraphModel graph;
    private boolean quiet;
    /** Whether the user has scrolled: then the list stays there until a step is chosen. */
    private boolean free;
    /** The step that the list is moved to. */
    private int sought;
    /** How often it still is: the first time, what was unfolded has no height yet. */
    private int moves;

    /**
     * What a row is about. It stays through a run: for an item's new value, the toolkit lays the whole list out again.
     *
     * @param step ordinal; -1 for the group's own row
     */
    record Place(Group group, int step, String title) {}

    /**
     * How it stands now.
     *
     * @param hindered whether something seems to hinder its wait
     * @param side what stands at the right: how many are ready, how long it took, what it does
     * @param more what a step that is hindered seems to wait for; else empty
     */
    private record Row(StepStatus status, boolean hindered, String side, String more) {}

    /** @param onPick hears the ordinal of the step that the user chose here */
    StepList(RunViewModel model, GraphModel graph, Plan plan, IntConsumer onPick) {
        this.model = model;
        this.graph = graph;
        PlanWords words = model.words();
        setId("run-steps");
        getStyleClass().addAll("dense", "run-steps");
        setAccessibleText(words.texts().get("run.steps"));
        setShowRoot(false);
        setFixedCellSize(26);
        TreeItem<Place> root = new TreeItem<>();
        for (int i = 0; i < plan.size(); i++) {
            steps.add(new TreeItem<>(new Place(graph.groupOf(i), i, words.step(plan.info(i)))));
        }
        for (Group group : graph.groups()) {
            String title = group.lane().equals(GraphModel.CLUSTER) ? words.group(group) : words.groupInLane(group);
            TreeItem<Place> item = new TreeItem<>(new Place(group, -1, title));
            group.steps().forEach(step -> item.getChildren().add(steps.get(step)));
            groups.add(item);
            root.getChildren().add(item);
        }
        setRoot(root);
        setCellFactory(view -> new Cell());
        getSelectionModel().selectedItemProperty().subscribe(item -> {
            if (item != null && !quiet) {
                Place place = item.getValue();
                quiet = true;
                onPick.accept(
                        place.step() >= 0 ? place.step() : place.group().steps().getFirst());
                quiet = false;
            }
        });
        // Before the list itself, which keeps what it uses.
        addEventFilter(ScrollEvent.SCROLL, scroll -> free |= scroll.getDeltaY() != 0);
        addEventFilter(MouseEvent.MOUSE_PRESSED, press -> free |= onBar(press.getTarget()));
    }

    private static boolean onBar(EventTarget target) {
        return target instanceof Node node && (node instanceof ScrollBar || onBar(node.getParent()));
    }

    void changed(int ordinal) {
        Group group = graph.groupOf(ordinal);
        for (Cell cell : cells) {
            Place place = cell.getItem();
            if (place != null
                    && (place.step() == ordinal
                            || (place.step() < 0 && place.group().equals(group)))) {
                cell.draw(place);
            }
        }
    }

    private Row row(Place place) {
        int step = place.step();
        if (step < 0) {
            Group group = place.group();
            GroupState state =
                    GroupState.of(group.steps().stream().map(model::status).toList());
            return new Row(
                    state.status(),
                    group.steps().stream().anyMatch(each -> !model.cause(each).isEmpty()),
                    state.ready() + "/" + state.total(),
                    "");
        }
        StepStatus status = model.status(step);
        String side = status.ready()
                ? model.step(step).took().map(PlanWords::watch).orElse("")
                : status == StepStatus.WAITING ? "" : model.words().status(status);
        String cause = model.cause(step);
        return new Row(
                status,
                !cause.isEmpty(),
                cause.isEmpty() ? side : model.words().held(),
                cause.isEmpty() ? "" : model.words().hindered(cause));
    }

    /**
     * Selects and unfolds what the user chose elsewhere, without telling the model, which knows; what was chosen here
     * is in sight.
     */
    void show(int ordinal) {
        if (!quiet) {
            free = false;
            follow(ordinal);
        }
    }

    /** As {@link #show}, for what nobody chose: whoever has scrolled goes on looking at what is there. */
    void follow(int ordinal) {
        if (ordinal < 0) {
            return;
        }
        TreeItem<Place> group = groups.get(graph.groupOf(ordinal).index());
        quiet = true;
        group.setExpanded(group.isExpanded() || !free);
        getSelectionModel().select(getRow(group.isExpanded() ? steps.get(ordinal) : group));
        quiet = false;
        if (free) {
            return;
        }
        boolean asked = moves > 0;
        sought = ordinal;
        moves = 2;
        if (!asked) {
            UiThread.later(this::reveal);
        }
    }

    /**
     * With three rows before it; near the end the very end, because the last rows may be placed by a height that is out
     * of date.
     */
    private void reveal() {
        if (free) {
            moves = 0;
            return;
        }
        layout();
        int row = getRow(steps.get(sought));
        scrollTo(row + 4 >= getExpandedItemCount() ? getExpandedItemCount() : Math.max(0, row - 3));
        if (--moves > 0) {
            UiThread.later(this::reveal);
        }
    }

    private final class Cell extends TreeCell<Place> {
        private final FontIcon icon = StatusLook.picture(StepStatus.WAITING);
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
            // Where there is little room, the picture says how a step stands, and its name is read.
            side.visibleProperty().bind(StepList.this.widthProperty().greaterThan(SIDE));
            side.managedProperty().bind(side.visibleProperty());
            side.getStyleClass().add("run-side");
            content.setMinWidth(0);
            content.setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Place place, boolean empty) {
            super.updateItem(place, empty);
            Place shown = empty ? null : place;
            setGraphic(shown == null ? null : content);
            pseudoClassStateChanged(PseudoClass.getPseudoClass("group"), shown != null && shown.step() < 0);
            if (shown != null) {
                draw(shown);
            }
        }

        void draw(Place place) {
            Row shown = row(place);
            StatusLook.show(icon, shown.status());
            StatusLook.show(content, shown.status());
            if (shown.hindered()) {
                StatusLook.hinder(icon);
                StatusLook.hinder(content);
            }
            Hint.on(
                    this,
                    () -> shown.more().isEmpty() && title.getWidth() < title.prefWidth(-1)
                            ? place.title()
                            : shown.more());
            title.setText(place.title());
            side.setText(shown.side());
            setAccessibleText(place.title() + ", " + model.words().status(shown.status()) + ", "
                    + (shown.more().isEmpty() ? shown.side() : shown.more()));
        }
    }
}
