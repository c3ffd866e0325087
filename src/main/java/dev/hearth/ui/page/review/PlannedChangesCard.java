// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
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

/** Lists the changes found by the dry run, grouped by target and component. */
final class PlannedChangesCard extends CachingVBox {
    /** With more nodes than this, all but the first start collapsed, because their changes are nearly identical. */
    private static final int MAX_EXPANDED_NODES = 3;

    private final ReviewViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final DurationEstimateText estimateText;
    private final HBox headline = new HBox(10);
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final RebootConsentBox restarts;
    private final ChangeFilterBar filter;
    private final VBox targetList = new CachingVBox(14);
    private final ScrollPane scroll;
    private final Map<String, TargetChangesGroup> groups = new HashMap<>();
    private final Map<Problem, ProblemRow> problems = new HashMap<>();
    /** The state that the headline describes. */
    private final ObservableValue<State> displayedState;

    private Optional<PreparedPlan> groupedPlan = Optional.empty();
    private String lastHeadline = "";

    PlannedChangesCard(ReviewViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        this.estimateText = new DurationEstimateText(texts);
        scroll = new UncachedScrollPane(targetList);
        scroll.setId("changes-scroll");
        scroll.setAccessibleText(texts.get("review.changes.title"));
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(true);
        scroll.getStyleClass().addAll("edge-to-edge", "h-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        targetList.setId("changes");
        age.setId("review-age");
        age.setMinWidth(USE_PREF_SIZE);
        headline.setAlignment(Pos.CENTER_LEFT);
        filter = new ChangeFilterBar(model, texts);
        filter.managedProperty().bind(filter.visibleProperty());
        restarts = new RebootConsentBox(model, texts);
        Card card = new Card(Icon.LIST, texts.get("review.changes.title"), headline, restarts, filter, scroll)
                .withHeaderControls(Buttons.withHelp(
                        Buttons.of("review-again", Icon.RETRY, texts.get("review.again"), model::startDryRun),
                        texts.get("help.review-again")));
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.RUNNING, State.none());
        displayedState.subscribe(this::updateHeadline);
        // Also update on the undelayed state, because the reason for a planning failure arrives just after the failure
        // itself, and the duration estimate just after the plan.
        model.stateProperty().subscribe(state -> show());
        model.problems().subscribe(problems -> show());
        model.downloadsProperty().subscribe(downloads -> updateHeadline(displayedState.getValue()));
        model.filterProperty().subscribe((oldValue, newValue) -> {
            resetExpansion();
            show();
        });
    }

    /** Focuses the change list, so that the arrow keys and Page Down scroll it. */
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
        if (!groupedPlan.equals(state.prepared())) {
            groupedPlan = state.prepared();
            groups.clear();
        }
        filter.setVisible(state.dryRun().count() > 0);
        filter.show();
        List<Node> rows = new ArrayList<>();
        if (model.filterProperty().get().matchesAll()) {
            model.problems().getValue().stream()
                    .filter(problem -> problem.code() != ProblemCode.RESTART_UNCONFIRMED)
                    .distinct()
                    .forEach(problem -> rows.add(problems.computeIfAbsent(problem, this::problemRow)));
        }
        Map<String, Map<String, List<PlannedChange>>> shown = model.filteredChanges();
        state.prepared()
                .ifPresent(prepared -> shown.forEach((target, changes) -> {
                    TargetChangesGroup group = groups.computeIfAbsent(target, value -> createGroup(prepared, value));
                    group.show(changes);
                    rows.add(group);
                }));
        if (shown.isEmpty() && state.dryRun().count() > 0) {
            rows.add(new IconText(Icon.NOT_CHECKED, "h-muted", texts.get("review.filter.nothing"), "h-muted"));
        }
        if (!rows.equals(targetList.getChildren())) {
            targetList.getChildren().setAll(rows);
        }
        updateHeadline(displayedState.getValue());
    }

    /** Creates a problem row, with a link if its field is on another page. */
    private ProblemRow problemRow(Problem problem) {
        ProblemRow row = new ProblemRow(problem, texts);
        Optional.ofNullable(problem.field())
                .flatMap(PageId::of)
                .filter(page -> page != PageId.REVIEW)
                .ifPresent(page -> row.withAction(Buttons.of(
                        "review-go-" + page.id(),
                        Icon.NEXT,
                        texts.get("cluster.asked.go", Map.of("page", texts.get("page." + page.id() + ".title"))),
                        () -> model.navigateTo(problem),
                        "small")));
        return row;
    }

    private TargetChangesGroup createGroup(PreparedPlan prepared, String target) {
        Optional<NodeSpec> node = prepared.spec().nodes().stream()
                .filter(value -> value.name().equals(target))
                .findFirst();
        TargetChangesGroup group = new TargetChangesGroup(
                target,
                node.map(new PermissionsText(texts)::describe).orElse(""),
                new ChangeRows(prepared.plan(), texts),
                texts);
        group.setExpanded(isExpandedByDefault(prepared, target));
        return group;
    }

    private boolean isExpandedByDefault(PreparedPlan prepared, String target) {
        List<NodeSpec> nodes = prepared.spec().nodes();
        return !model.filterProperty().get().matchesAll()
                || nodes.size() <= MAX_EXPANDED_NODES
                || nodes.stream().skip(1).noneMatch(node -> node.name().equals(target));
    }

    /** Expands all groups while a filter is active, and restores the defaults when it is cleared. */
    private void resetExpansion() {
        groupedPlan.ifPresent(prepared ->
                groups.forEach((target, group) -> group.setExpanded(isExpandedByDefault(prepared, target))));
    }

    private void updateHeadline(State state) {
        age.setText(state.finishedAt()
                .map(at -> texts.get("review.age", Map.of("age", RelativeTime.format(at, clock.instant(), texts))))
                .orElse(""));
        // Hide the "incomplete input" headline if the input is complete, because then the plan is only still being
        // generated.
        headline.setVisible(state.phase() != Phase.NONE || model.spec().isEmpty());
        String count = String.valueOf(state.dryRun().count());
        String upToDate = String.valueOf(state.dryRun().satisfied().size());
        switch (state.phase()) {
            case NONE -> setHeadline(Icon.PENDING, "h-muted", texts.get("review.none"));
            case RUNNING ->
                setHeadline(
                        Icon.SEARCH,
                        "h-running",
                        texts.get(
                                "review.looking",
                                Map.of(
                                        "looked", String.valueOf(state.dryRun().probedCount()),
                                        "steps",
                                                state.prepared()
                                                        .map(value -> String.valueOf(
                                                                value.plan().size()))
                                                        .orElse("…"))));
            case FAILED -> setHeadline(Icon.ERROR, "h-failed", texts.get("review.failed"));
            case FINISHED ->
                setHeadline(
                        !state.dryRun().problems().isEmpty() ? Icon.ERROR : isBlocked() ? Icon.INFO : Icon.OK,
                        !state.dryRun().problems().isEmpty() ? "h-failed" : isBlocked() ? "h-muted" : "h-done",
                        texts.get(
                                state.isInconclusive()
                                        ? "review.blind"
                                        : state.dryRun().count() == 0 ? "review.nothing" : "review.counted",
                                Map.of(
                                        "count",
                                        count,
                                        "right",
                                        upToDate,
                                        "time",
                                        model.forecast(state)
                                                .map(estimate -> estimateText.format(estimate.total()))
                                                .orElse(""))));
        }
    }

    /** Returns whether a problem prevents the run, regardless of the dry run's result. */
    private boolean isBlocked() {
        return model.problems().getValue().stream().anyMatch(Problem::isBlocking);
    }

    private void setHeadline(Icon icon, String style, String text) {
        if (lastHeadline.equals(icon + text)) {
            return;
        }
        lastHeadline = icon + text;
        headline.getChildren().setAll(icon.create(style), Labels.wrapping(text, style), Labels.spacer(), age);
    }
}
