// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.Phase;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import dev.hearth.ui.wizard.PageId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Shows the progress and result of the dry run, and everything that the user must resolve before the build. */
final class DryRunStatusCard extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final DurationEstimateText estimateText;
    private final HBox headline = new HBox(10);
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final RebootConsentBox restarts;
    private final VBox problemList = new VBox(8);
    private final Map<Problem, ProblemRow> problemRows = new HashMap<>();

    /** The state that the headline describes. */
    private final ObservableValue<State> displayedState;

    private String lastHeadline = "";

    DryRunStatusCard(ReviewViewModel model, Texts texts, InstantSource clock) {
        super(8);
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        this.estimateText = new DurationEstimateText(texts);
        age.setId("review-age");
        age.setMinWidth(USE_PREF_SIZE);
        headline.setAlignment(Pos.CENTER_LEFT);
        HBox.setHgrow(headline, Priority.ALWAYS);
        Region refresh = Buttons.withHelp(
                Buttons.of("review-refresh", Icon.RETRY, texts.get("review.refresh"), model::startDryRun, "small"),
                texts.get("help.review-refresh"));
        refresh.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(12, headline, refresh);
        header.setAlignment(Pos.CENTER_LEFT);
        restarts = new RebootConsentBox(model, texts);
        problemList.setId("review-problems");
        problemList.managedProperty().bind(problemList.visibleProperty());
        getStyleClass().addAll("h-card", "run-card");
        getChildren().addAll(header, restarts, problemList);
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.RUNNING, State.none());
        displayedState.subscribe(this::updateHeadline);
        // Also update on the undelayed state, because the reason for a planning failure arrives just after the failure
        // itself, and the duration estimate just after the plan.
        model.stateProperty().subscribe(state -> updateHeadline(displayedState.getValue()));
        model.downloadsProperty().subscribe(downloads -> updateHeadline(displayedState.getValue()));
        model.problems().subscribe(this::showProblems);
    }

    void focusRestarts() {
        restarts.focusFirst();
    }

    private void showProblems(List<Problem> problems) {
        List<ProblemRow> rows = problems.stream()
                .filter(problem -> problem.code() != ProblemCode.RESTART_UNCONFIRMED)
                .map(problem -> problemRows.computeIfAbsent(problem, this::problemRow))
                .toList();
        problemList.getChildren().setAll(rows);
        problemList.setVisible(!rows.isEmpty());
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
                        texts.get(
                                "cluster.secret-needed.go", Map.of("page", texts.get("page." + page.id() + ".title"))),
                        () -> model.navigateTo(problem),
                        "small")));
        return row;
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
                                "review.dry-run",
                                Map.of(
                                        "checked", String.valueOf(state.dryRun().probedCount()),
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
                                        ? "review.changes-unknown"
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
