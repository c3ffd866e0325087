// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Change;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.ChangeRows;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.page.review.ReviewViewModel.Phase;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import dev.hearth.ui.wizard.PageId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What will be changed, in verbs, by place and component, as the dry run finds it. */
final class ChangesCard extends Column {
    /** With more nodes than that, all but the first begin folded: they say much the same. */
    private static final int UNFOLDED = 3;

    private final ReviewViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final HowLong time;
    private final HBox headline = new HBox(10);
    private final Label age = Words.line("", "h-muted", "h-small");
    private final RestartsBox restarts;
    private final FilterBar filter;
    private final VBox places = new Column(14);
    private final ScrollPane scroll;
    private final Map<String, PlaceGroup> groups = new HashMap<>();
    private final Map<Problem, ProblemRow> problems = new HashMap<>();
    /** What the headline is about. */
    private final ObservableValue<State> told;

    private Optional<Prepared> grouped = Optional.empty();
    private String said = "";

    ChangesCard(ReviewViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        this.time = new HowLong(texts);
        scroll = new Scroll(places);
        scroll.setId("changes-scroll");
        scroll.setAccessibleText(texts.get("review.changes.title"));
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(true);
        scroll.getStyleClass().addAll("edge-to-edge", "h-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        places.setId("changes");
        age.setId("review-age");
        age.setMinWidth(USE_PREF_SIZE);
        headline.setAlignment(Pos.CENTER_LEFT);
        filter = new FilterBar(model, texts);
        filter.managedProperty().bind(filter.visibleProperty());
        restarts = new RestartsBox(model, texts);
        Card card = new Card(Icon.LIST, texts.get("review.changes.title"), headline, restarts, filter, scroll)
                .withTools(Buttons.says(
                        Buttons.of("review-again", Icon.RETRY, texts.get("review.again"), model::look),
                        texts.get("help.review-again")));
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        told = SteadySign.of(model.stateProperty(), state -> state.phase() == Phase.LOOKING, State.none());
        told.subscribe(this::headline);
        // Why there is no plan is known a moment after that there is none, and how long it takes a moment after the
        // plan.
        model.stateProperty().subscribe(state -> show());
        model.problems().subscribe(problems -> show());
        model.suppliesProperty().subscribe(supplies -> headline(told.getValue()));
        model.filterProperty().subscribe((was, is) -> {
            unfold();
            show();
        });
    }

    /** The plan: arrows and Page Down go through it. */
    void focusFirst() {
        scroll.requestFocus();
    }

    void focusRestarts() {
        restarts.focusFirst();
    }

    void focusSearch() {
        if (filter.isVisible()) {
            filter.focusSearch();
        }
    }

    private void show() {
        State state = model.stateProperty().get();
        if (!grouped.equals(state.prepared())) {
            grouped = state.prepared();
            groups.clear();
        }
        filter.setVisible(state.dry().count() > 0);
        filter.show();
        List<Node> rows = new ArrayList<>();
        if (model.filterProperty().get().isAll()) {
            model.problems().getValue().stream()
                    .filter(problem -> problem.code() != ProblemCode.RESTART_UNCONFIRMED)
                    .distinct()
                    .forEach(problem -> rows.add(problems.computeIfAbsent(problem, this::row)));
        }
        Map<String, Map<String, List<Change>>> shown = model.shown();
        state.prepared()
                .ifPresent(prepared -> shown.forEach((place, changes) -> {
                    PlaceGroup group = groups.computeIfAbsent(place, some -> group(prepared, some));
                    group.show(changes);
                    rows.add(group);
                }));
        if (shown.isEmpty() && state.dry().count() > 0) {
            rows.add(new Fact(Icon.NOT_CHECKED, "h-muted", texts.get("review.filter.nothing"), "h-muted"));
        }
        if (!rows.equals(places.getChildren())) {
            places.getChildren().setAll(rows);
        }
        headline(told.getValue());
    }

    /** What is entered on another page is led to. */
    private ProblemRow row(Problem problem) {
        ProblemRow row = new ProblemRow(problem, texts);
        Optional.ofNullable(problem.field())
                .flatMap(PageId::of)
                .filter(page -> page != PageId.REVIEW)
                .ifPresent(page -> row.with(Buttons.of(
                        "review-go-" + page.id(),
                        Icon.NEXT,
                        texts.get("cluster.asked.go", Map.of("page", texts.get("page." + page.id() + ".title"))),
                        () -> model.lead(problem),
                        "small")));
        return row;
    }

    private PlaceGroup group(Prepared prepared, String place) {
        Optional<NodeSpec> node = prepared.spec().nodes().stream()
                .filter(some -> some.name().equals(place))
                .findFirst();
        PlaceGroup group = new PlaceGroup(
                place, node.map(new Rights(texts)::of).orElse(""), new ChangeRows(prepared.plan(), texts), texts);
        group.open(open(prepared, place));
        return group;
    }

    private boolean open(Prepared prepared, String place) {
        List<NodeSpec> nodes = prepared.spec().nodes();
        return !model.filterProperty().get().isAll()
                || nodes.size() <= UNFOLDED
                || nodes.stream().skip(1).noneMatch(node -> node.name().equals(place));
    }

    /** What was looked for is seen; when nothing is looked for any more, all is as in the beginning. */
    private void unfold() {
        grouped.ifPresent(prepared -> groups.forEach((place, group) -> group.open(open(prepared, place))));
    }

    private void headline(State state) {
        age.setText(state.at()
                .map(at -> texts.get("review.age", Map.of("age", Age.of(at, clock.instant(), texts))))
                .orElse(""));
        // Where all is there for a plan, it is being made.
        headline.setVisible(state.phase() != Phase.NONE || model.spec().isEmpty());
        String count = String.valueOf(state.dry().count());
        String right = String.valueOf(state.dry().right().size());
        switch (state.phase()) {
            case NONE -> say(Icon.PENDING, "h-muted", texts.get("review.none"));
            case LOOKING ->
                say(
                        Icon.LOOKING,
                        "h-running",
                        texts.get(
                                "review.looking",
                                Map.of(
                                        "looked", String.valueOf(state.dry().looked()),
                                        "steps",
                                                state.prepared()
                                                        .map(some -> String.valueOf(
                                                                some.plan().size()))
                                                        .orElse("…"))));
            case FAILED -> say(Icon.ERROR, "h-failed", texts.get("review.failed"));
            case LOOKED ->
                say(
                        !state.dry().problems().isEmpty() ? Icon.ERROR : held() ? Icon.INFO : Icon.OK,
                        !state.dry().problems().isEmpty() ? "h-failed" : held() ? "h-muted" : "h-done",
                        texts.get(
                                state.blind()
                                        ? "review.blind"
                                        : state.dry().count() == 0 ? "review.nothing" : "review.counted",
                                Map.of(
                                        "count",
                                        count,
                                        "right",
                                        right,
                                        "time",
                                        model.forecast(state)
                                                .map(known -> time.of(known.all()))
                                                .orElse(""))));
        }
    }

    /** Whether something keeps the plan from being run, whatever the look found. */
    private boolean held() {
        return model.problems().getValue().stream().anyMatch(Problem::blocks);
    }

    private void say(Icon icon, String style, String text) {
        if (said.equals(icon + text)) {
            return;
        }
        said = icon + text;
        headline.getChildren().setAll(icon.picture(style), Words.of(text, style), Words.gap(), age);
    }
}
