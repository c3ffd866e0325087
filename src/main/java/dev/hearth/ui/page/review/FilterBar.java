// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import atlantafx.base.theme.Styles;
import dev.hearth.engine.plan.Change;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.ChangeFilter;
import dev.hearth.ui.changes.ChangeWords;
import dev.hearth.ui.changes.Dry;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dropdown;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Looks for changes by words, place and component, and says how many of the plan's are shown. */
final class FilterBar extends Column {
    private final ReviewViewModel model;
    private final Texts texts;
    private final ChangeWords words;
    private final TextField search = new TextField();
    private final ComboBox<Choice> place;
    private final ComboBox<Choice> component;
    private final Label counted = Words.of("", "h-small", "h-muted");
    private final HBox result;
    private boolean showing;

    /** @param id empty for all */
    private record Choice(String id, String words) {}

    FilterBar(ReviewViewModel model, Texts texts) {
        super(6);
        this.model = model;
        this.texts = texts;
        this.words = new ChangeWords(texts);
        search.setId("changes-search");
        search.setPromptText(texts.get("review.filter.search"));
        search.setAccessibleText(texts.get("review.filter.search"));
        search.setAccessibleHelp(texts.get("review.filter.search.hint"));
        search.setMinWidth(60);
        search.setPrefWidth(180);
        HBox.setHgrow(search, Priority.ALWAYS);
        search.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ESCAPE && !model.filterProperty().get().isAll()) {
                model.filterProperty().set(ChangeFilter.ALL);
                key.consume();
            }
        });
        place = box("place");
        component = box("component");
        Button all = Buttons.of(
                "changes-all",
                Icon.LIST,
                texts.get("review.filter.clear"),
                () -> {
                    model.filterProperty().set(ChangeFilter.ALL);
                    search.requestFocus();
                },
                Styles.FLAT,
                Styles.SMALL);
        all.setMinWidth(USE_PREF_SIZE);
        counted.setId("changes-counted");
        result = new HBox(8, counted, Words.gap(), all);
        result.setAlignment(Pos.CENTER_LEFT);
        result.managedProperty().bind(result.visibleProperty());
        getChildren().addAll(new HBox(8, search, place, component), result);
        search.textProperty().subscribe(text -> look());
        place.valueProperty().subscribe(chosen -> look());
        component.valueProperty().subscribe(chosen -> look());
        model.filterProperty().subscribe(filter -> show());
    }

    void focusSearch() {
        search.requestFocus();
        search.selectAll();
    }

    private ComboBox<Choice> box(String id) {
        ComboBox<Choice> box = new Dropdown<>(
                "changes-" + id, texts.get("review.filter." + id), texts.get("help.changes-filter"), Choice::words);
        box.setMinWidth(80);
        box.setPrefWidth(150);
        return box;
    }

    private void look() {
        if (!showing) {
            model.filterProperty().set(new ChangeFilter(id(place), id(component), search.getText()));
        }
    }

    private static String id(ComboBox<Choice> box) {
        return Optional.ofNullable(box.getValue()).map(Choice::id).orElse("");
    }

    /** What can be chosen, with how many changes of the whole plan are there, and what is. */
    void show() {
        Map<String, Map<String, List<Change>>> changes =
                model.stateProperty().get().dry().changes();
        ChangeFilter filter = model.filterProperty().get();
        showing = true;
        choices(
                place,
                filter.place(),
                "review.filter.place.all",
                changes.keySet().stream()
                        .map(id -> new Choice(
                                id, counted(words.place(id), new ChangeFilter(id, "", "").of(changes, words)))));
        choices(
                component,
                filter.component(),
                "review.filter.component.all",
                changes.values().stream()
                        .flatMap(some -> some.keySet().stream())
                        .distinct()
                        .map(id -> new Choice(
                                id, counted(words.component(id), new ChangeFilter("", id, "").of(changes, words)))));
        if (!search.getText().equals(filter.text())) {
            search.setText(filter.text());
        }
        showing = false;
        result.setVisible(!filter.isAll());
        counted.setText(texts.get(
                "review.filter.counted",
                Map.of(
                        "shown",
                        String.valueOf(Dry.count(model.shown())),
                        "count",
                        String.valueOf(Dry.count(changes)))));
    }

    private static String counted(String name, Map<String, Map<String, List<Change>>> some) {
        return name + " (" + Dry.count(some) + ")";
    }

    /** What was chosen stays chosen, as long as there is such a thing. */
    private void choices(ComboBox<Choice> box, String chosen, String all, Stream<Choice> some) {
        List<Choice> choices =
                Stream.concat(Stream.of(new Choice("", texts.get(all))), some).toList();
        if (!choices.equals(box.getItems())) {
            box.getItems().setAll(choices);
        }
        box.setValue(choices.stream()
                .filter(choice -> choice.id().equals(chosen))
                .findFirst()
                .orElse(choices.getFirst()));
    }
}
