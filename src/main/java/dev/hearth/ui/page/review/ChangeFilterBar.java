// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import atlantafx.base.theme.Styles;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Dropdown;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.dryrun.ChangeFilter;
import dev.hearth.ui.dryrun.ChangeLabels;
import dev.hearth.ui.dryrun.DryRunResult;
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
import javafx.scene.layout.VBox;

/** Filters the changes by text, target and component, and shows how many of them are visible. */
final class ChangeFilterBar extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private final ChangeLabels labels;
    private final TextField search = new TextField();
    private final ComboBox<Choice> target;
    private final ComboBox<Choice> component;
    private final Label countLabel = Labels.wrapping("", "h-small", "h-muted");
    private final HBox result;
    private boolean updating;

    /**
     * An entry of a dropdown.
     *
     * @param id empty for the entry that matches everything
     */
    private record Choice(String id, String label) {}

    ChangeFilterBar(ReviewViewModel model, Texts texts) {
        super(6);
        this.model = model;
        this.texts = texts;
        this.labels = new ChangeLabels(texts);
        search.setId("changes-search");
        search.setPromptText(texts.get("review.filter.search"));
        search.setAccessibleText(texts.get("review.filter.search"));
        search.setAccessibleHelp(texts.get("review.filter.search.hint"));
        search.setMinWidth(60);
        search.setPrefWidth(180);
        HBox.setHgrow(search, Priority.ALWAYS);
        search.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ESCAPE && !model.filterProperty().get().matchesAll()) {
                model.filterProperty().set(ChangeFilter.ALL);
                key.consume();
            }
        });
        target = createDropdown("place");
        component = createDropdown("component");
        Button clearButton = Buttons.of(
                "changes-all",
                Icon.LIST,
                texts.get("review.filter.clear"),
                () -> {
                    model.filterProperty().set(ChangeFilter.ALL);
                    search.requestFocus();
                },
                Styles.FLAT,
                Styles.SMALL);
        clearButton.setMinWidth(USE_PREF_SIZE);
        countLabel.setId("changes-counted");
        result = new HBox(8, countLabel, Labels.spacer(), clearButton);
        result.setAlignment(Pos.CENTER_LEFT);
        result.managedProperty().bind(result.visibleProperty());
        getChildren().addAll(new HBox(8, search, target, component), result);
        search.textProperty().subscribe(text -> applyFilter());
        target.valueProperty().subscribe(selectedId -> applyFilter());
        component.valueProperty().subscribe(selectedId -> applyFilter());
        model.filterProperty().subscribe(filter -> show());
    }

    void focusSearch() {
        search.requestFocus();
        search.selectAll();
    }

    private ComboBox<Choice> createDropdown(String id) {
        ComboBox<Choice> box = new Dropdown<>(
                "changes-" + id, texts.get("review.filter." + id), texts.get("help.changes-filter"), Choice::label);
        box.setMinWidth(80);
        box.setPrefWidth(150);
        return box;
    }

    private void applyFilter() {
        if (!updating) {
            model.filterProperty().set(new ChangeFilter(selectedId(target), selectedId(component), search.getText()));
        }
    }

    private static String selectedId(ComboBox<Choice> box) {
        return Optional.ofNullable(box.getValue()).map(Choice::id).orElse("");
    }

    /** Updates the choices, their change counts in the unfiltered plan, and the selection. */
    void show() {
        Map<String, Map<String, List<PlannedChange>>> changes =
                model.stateProperty().get().dryRun().changes();
        ChangeFilter filter = model.filterProperty().get();
        updating = true;
        updateChoices(
                target,
                filter.target(),
                "review.filter.place.all",
                changes.keySet().stream()
                        .map(id -> new Choice(
                                id,
                                withCount(labels.target(id), new ChangeFilter(id, "", "").apply(changes, labels)))));
        updateChoices(
                component,
                filter.component(),
                "review.filter.component.all",
                changes.values().stream()
                        .flatMap(subset -> subset.keySet().stream())
                        .distinct()
                        .map(id -> new Choice(
                                id,
                                withCount(labels.component(id), new ChangeFilter("", id, "").apply(changes, labels)))));
        if (!search.getText().equals(filter.text())) {
            search.setText(filter.text());
        }
        updating = false;
        result.setVisible(!filter.matchesAll());
        countLabel.setText(texts.get(
                "review.filter.counted",
                Map.of(
                        "shown",
                        String.valueOf(DryRunResult.count(model.filteredChanges())),
                        "count",
                        String.valueOf(DryRunResult.count(changes)))));
    }

    private static String withCount(String name, Map<String, Map<String, List<PlannedChange>>> subset) {
        return name + " (" + DryRunResult.count(subset) + ")";
    }

    /** Replaces the choices and keeps the selection if it still exists. */
    private void updateChoices(ComboBox<Choice> box, String selectedId, String allKey, Stream<Choice> options) {
        List<Choice> choices = Stream.concat(Stream.of(new Choice("", texts.get(allKey))), options)
                .toList();
        if (!choices.equals(box.getItems())) {
            box.getItems().setAll(choices);
        }
        box.setValue(choices.stream()
                .filter(choice -> choice.id().equals(selectedId))
                .findFirst()
                .orElse(choices.getFirst()));
    }
}
