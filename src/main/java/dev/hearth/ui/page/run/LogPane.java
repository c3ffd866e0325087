// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.plan.StepId;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Level;
import dev.hearth.ui.changes.ChangeWords;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dropdown;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.Group;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.geometry.NodeOrientation;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The log: filtered, copied, and followed as long as its end is in sight. */
final class LogPane extends Column {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    private static final PseudoClass INNER = PseudoClass.getPseudoClass("inner");
    private static final Set<KeyCode> UPWARDS = Set.of(KeyCode.HOME, KeyCode.UP, KeyCode.PAGE_UP);

    /** How much is shown. */
    private enum Detail {
        /** A row for each, with its lines folded into it. */
        ACTIONS,
        LINES,
        PROBLEMS
    }

    private final RunViewModel model;
    private final ListView<LogRow> list;
    private final ComboBox<String> place;
    private final ComboBox<String> component;
    private final ComboBox<Detail> level;
    private final CheckBox step = new CheckBox();
    private final TextField search = new TextField();
    private boolean follows = true;
    /** What is at work and was unfolded while the end was followed: its own end is followed then. */
    private Optional<LogAction> watched = Optional.empty();

    private boolean asked;

    LogPane(RunViewModel model) {
        this.model = model;
        Texts texts = model.words().texts();
        list = new ListView<>(model.log().visible());
        list.setId("run-log");
        list.getStyleClass().add("run-log");
        list.setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
        list.setAccessibleText(texts.get("run.log"));
        list.setAccessibleHelp(texts.get("run.log.hint"));
        list.setFixedCellSize(18);
        list.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        list.setCellFactory(view -> new Line());
        list.setPlaceholder(new Label(texts.get("run.log.empty")));
        VBox.setVgrow(list, Priority.ALWAYS);

        ChangeWords places = new ChangeWords(texts);
        place = box("place", texts, id -> id.isEmpty() ? texts.get("run.log.all") : places.place(id));
        component =
                box("component", texts, id -> texts.get(id.isEmpty() ? "run.log.component.all" : "component." + id));
        level = box(
                "level", texts, each -> texts.get("run.log.level." + each.name().toLowerCase(Locale.ROOT)));
        level.getItems().setAll(Detail.values());
        level.getSelectionModel().selectFirst();
        step.setId("run-log-step");
        step.setText(texts.get("run.log.step.only"));
        step.setMinWidth(USE_PREF_SIZE);
        step.setAccessibleText(step.getText());
        Buttons.says(step, texts.get("help.run-log-step"));
        search.setId("run-log-search");
        search.setPromptText(texts.get("run.log.search"));
        search.setAccessibleText(texts.get("run.log.search"));
        search.setAccessibleHelp(texts.get("run.log.search.hint"));
        search.setMinWidth(60);
        HBox.setHgrow(search, Priority.ALWAYS);
        Button copy = new Button("", Icon.COPY.picture());
        copy.setId("run-log-copy");
        copy.getStyleClass().addAll("flat", "button-icon");
        Hint.on(copy, texts.get("run.log.copy"));
        copy.setAccessibleText(texts.get("run.log.copy"));
        copy.setOnAction(event -> copy(1));
        HBox words = new HBox(8, step, search, copy);
        words.setAlignment(Pos.CENTER_LEFT);
        VBox filters = new Column(6, new HBox(8, place, component, level), words);
        filters.getStyleClass().add("run-log-filters");
        getChildren().addAll(filters, list);
        getStyleClass().add("run-log-pane");

        place.valueProperty().subscribe(this::filter);
        component.valueProperty().subscribe(this::filter);
        level.valueProperty().subscribe(this::filter);
        step.selectedProperty().subscribe(this::filter);
        search.textProperty().subscribe(this::filter);
        model.selectedProperty().subscribe(() -> {
            if (step.isSelected()) {
                filter();
            }
        });
        model.log().visible().addListener((ListChangeListener<LogRow>) change -> toEnd());
        list.heightProperty().subscribe(this::toEnd);
        // Who read in the log of the run before has read it.
        model.phaseProperty().addListener((all, was, is) -> {
            if (is.running() && !was.running()) {
                follows = true;
                watched = Optional.empty();
                toEnd();
            }
        });
        // Before the list itself, which keeps what it uses; where it has gone to is known after it.
        list.addEventFilter(ScrollEvent.SCROLL, scroll -> {
            if (scroll.getDeltaY() > 0) {
                look(true);
            } else {
                UiThread.later(() -> look(false));
            }
        });
        list.skinProperty()
                .subscribe(() -> list.lookupAll(".scroll-bar").forEach(bar -> {
                    if (bar instanceof ScrollBar scroll && scroll.getOrientation() == Orientation.VERTICAL) {
                        scroll.setOnMouseReleased(release -> look(false));
                    }
                }));
        list.setOnKeyReleased(key -> {
            if (key.getCode().isNavigationKey()) {
                look(UPWARDS.contains(key.getCode()));
            }
        });
        list.setOnKeyPressed(key -> {
            if (KeyCombination.keyCombination("Shortcut+C").match(key)) {
                copy(0);
            } else if (key.getCode() == KeyCode.ENTER || key.getCode() == KeyCode.SPACE) {
                key.consume();
                turn();
            }
        });
    }

    /**
     * Only what the user does decides whether the end is followed; what arrives does not: until the list has gone to a
     * new line, it is not the user who is away from the end.
     *
     * @param up whether the user wants to see older lines
     */
    private void look(boolean up) {
        list.layout();
        Optional<ScrollBar> bar = list.lookupAll(".scroll-bar").stream()
                .filter(ScrollBar.class::isInstance)
                .map(ScrollBar.class::cast)
                .filter(each -> each.getOrientation() == Orientation.VERTICAL && each.isVisible())
                .findFirst();
        if (up || !asked) {
            watched = Optional.empty();
            follows = bar.map(each -> !up
                            && (each.getMax() - each.getValue())
                                            * list.getItems().size()
                                    < 1)
                    .orElse(true);
        }
    }

    /** @param graph whose lanes can be chosen */
    void show(GraphModel graph) {
        place.getItems()
                .setAll(Stream.concat(
                                Stream.of(""),
                                graph.lanes().stream()
                                        .flatMap(lane -> lane.equals(GraphModel.CLUSTER)
                                                ? Stream.of(lane, "desktop")
                                                : Stream.of(lane)))
                        .toList());
        place.getSelectionModel().selectFirst();
        component
                .getItems()
                .setAll(Stream.concat(
                                Stream.of(""),
                                graph.groups().stream().map(Group::component).distinct())
                        .toList());
        component.getSelectionModel().selectFirst();
    }

    private static <T> ComboBox<T> box(String id, Texts texts, Function<T, String> words) {
        ComboBox<T> box =
                new Dropdown<>("run-log-" + id, texts.get("run.log." + id), texts.get("help.run-log-filter"), words);
        box.setMinWidth(60);
        box.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(box, Priority.ALWAYS);
        box.setPrefWidth(60);
        return box;
    }

    private void filter() {
        String id = step.isSelected() && model.selectedProperty().get() >= 0
                ? model.steps()
                        .map(plan ->
                                plan.info(model.selectedProperty().get()).id().value())
                        .orElse("")
                : "";
        Detail detail = Objects.requireNonNullElse(level.getValue(), Detail.ACTIONS);
        // Who searches wants the lines themselves.
        model.log()
                .filter(
                        new LogFilter(
                                Objects.requireNonNullElse(place.getValue(), ""),
                                Objects.requireNonNullElse(component.getValue(), ""),
                                detail == Detail.PROBLEMS ? Level.PROBLEM : Level.OUTPUT,
                                id,
                                search.getText()),
                        detail == Detail.ACTIONS && search.getText().isBlank());
        toEnd();
    }

    /** After the list has taken in what is new: it goes to the end of what it had measured. */
    private void toEnd() {
        if (follows && !asked) {
            asked = true;
            UiThread.later(() -> {
                end();
                UiThread.later(() -> {
                    asked = false;
                    end();
                });
            });
        }
    }

    /** A row past the last is the very end; the last row itself may be placed by a height that is out of date. */
    private void end() {
        if (follows) {
            list.layout();
            int rows = (int) (list.getHeight() / list.getFixedCellSize());
            list.scrollTo(watched.flatMap(model.log()::end)
                    .map(end -> Math.max(0, end - rows + 1))
                    .orElse(list.getItems().size()));
        }
    }

    /**
     * Copies the selected lines, or all that are shown.
     *
     * @param few so many selected lines do not count as a choice: a click selects one
     */
    private void copy(int few) {
        List<LogRow> chosen = list.getSelectionModel().getSelectedItems();
        ClipboardContent content = new ClipboardContent();
        content.putString((chosen.size() > few ? chosen : list.getItems())
                .stream().map(LogPane::text).collect(Collectors.joining("\n")));
        Clipboard.getSystemClipboard().setContent(content);
    }

    /** What happened to a step names it already. */
    private static String text(LogRow row) {
        return TIME.format(row.line().at()) + " "
                + (row.line().level() != Level.OUTPUT || row.inner() ? "" : row.step() + "  ") + row.text();
    }

    /** The selected action, by the keyboard. */
    private void turn() {
        LogRow row = list.getSelectionModel().getSelectedItem();
        int at = list.getSelectionModel().getSelectedIndex();
        if (row != null) {
            LogAction action = row.action();
            boolean unfolds = action != null && !action.open();
            // What is at work is unfolded to be watched, what is done to be read.
            watched = Optional.ofNullable(action).filter(some -> unfolds && follows && atWork(row.step()));
            follows = follows && (watched.isPresent() || !unfolds);
            model.log().turn(row);
            list.getSelectionModel().clearAndSelect(at);
            list.getFocusModel().focus(at);
        }
    }

    private boolean atWork(String step) {
        return !step.isEmpty()
                && model.steps()
                        .flatMap(plan -> plan.ordinal(StepId.of(step)))
                        .filter(ordinal -> model.status(ordinal).running())
                        .isPresent();
    }

    private final class Line extends ListCell<LogRow> {
        private final Label fold = new Label("", Icon.UNFOLD.picture());

        Line() {
            setMinWidth(0);
            setPrefWidth(0);
            Hint.on(this, this::getText);
            fold.getStyleClass().add("run-log-fold");
            fold.setOnMouseClicked(click -> {
                getListView().getSelectionModel().clearAndSelect(getIndex());
                turn();
            });
            setOnMouseClicked(click -> {
                if (click.getClickCount() == 2) {
                    turn();
                }
            });
        }

        @Override
        protected void updateItem(@Nullable LogRow row, boolean empty) {
            super.updateItem(row, empty);
            LogRow shown = empty ? null : row;
            String text = shown == null ? "" : text(shown);
            setText(text);
            boolean folds = shown != null && shown.folds();
            boolean open = shown != null && shown.open();
            fold.setGraphic((open ? Icon.FOLD : Icon.UNFOLD).picture());
            fold.setVisible(folds);
            setGraphic(shown != null && gathered() ? fold : null);
            pseudoClassStateChanged(INNER, shown != null && shown.inner());
            setAccessibleText(
                    folds ? text + ", " + model.words().texts().get(open ? "graph.fold" : "graph.unfold") : text);
        }
    }

    private boolean gathered() {
        return level.getValue() == Detail.ACTIONS && search.getText().isBlank();
    }
}
