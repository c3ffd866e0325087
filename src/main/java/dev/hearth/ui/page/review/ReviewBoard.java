// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentBoard;
import dev.hearth.ui.componentgraph.ComponentBoard.Column;
import dev.hearth.ui.componentgraph.ComponentBoard.View;
import dev.hearth.ui.componentgraph.ComponentGraphViewModel;
import dev.hearth.ui.componentgraph.ComponentOverview;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.GraphView;
import dev.hearth.ui.graph.LaneLayout;
import dev.hearth.ui.steps.StepDetailPane;
import dev.hearth.ui.steps.StepList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The component graph of the Review page, with the selected component's changes and steps below it. */
final class ReviewBoard extends VBox {
    /** The page scrolls, so the board needs a height of its own. */
    private static final double HEIGHT = 560;

    private final ComponentGraphViewModel components;
    private final ReviewSelection selection;
    private final Texts texts;
    private final StackPane graphContainer = new StackPane();
    private final StackPane listContainer = new StackPane();
    private final VBox changeList = new VBox(10);
    private final ScrollPane changes;
    private final Region overview;
    private final StepDetailPane detail;
    private final ComponentBoard board;
    private List<PlannedChange> shownChanges = List.of();
    private @Nullable StepViews stepViews;

    private record StepViews(Plan plan, GraphView graph, StepList list) {}

    ReviewBoard(ReviewViewModel model, Texts texts) {
        this.components = model.components();
        this.selection = model.selection();
        this.texts = texts;
        changeList.setId("component-changes");
        changes = UncachedScrollPane.focusableList(
                "component-changes-scroll", texts.get("review.changes.title"), changeList);
        overview = new ComponentOverview(components, texts).inScrollPane();
        detail = new StepDetailPane(selection.detailProperty(), selection.labels(), List::of);
        board = new ComponentBoard(
                components,
                texts,
                selection::selectComponent,
                graphContainer,
                List.of(View.OVERVIEW, View.STEPS),
                List.of(changes, overview, listContainer, detail));
        board.setMinHeight(HEIGHT);
        board.setPrefHeight(HEIGHT);
        getChildren().add(board);
        visibleProperty().bind(components.cardsProperty().map(cards -> !cards.isEmpty()));
        managedProperty().bind(visibleProperty());
        board.viewProperty().subscribe(view -> arrangePane());
        components.selectedIdProperty().subscribe(() -> {
            changes.setVvalue(0);
            arrangePane();
        });
        selection.changesProperty().subscribe(this::showChanges);
        selection.runProperty().subscribe(this::showSteps);
        selection.selectedStepProperty().subscribe(this::showSelectedStep);
    }

    private void arrangePane() {
        if (board.viewProperty().getValue() == View.OVERVIEW) {
            board.setColumns(new Column(changes, 58), new Column(overview, 42));
        } else {
            board.setColumns(new Column(listContainer, 40), new Column(detail, 60));
        }
        showSteps();
        if (stepViews != null) {
            stepViews.list().showOnly(this::isListed);
            showSelectedStep();
        }
    }

    private boolean isListed(int ordinal) {
        return board.viewProperty().getValue() == View.ALL_STEPS || selection.isInSelectedComponent(ordinal);
    }

    private void showChanges(List<PlannedChange> planned) {
        if (planned.isEmpty()) {
            changeList.getChildren().setAll(Labels.wrapping(texts.get("review.changes.none"), "h-muted"));
        } else if (!planned.equals(shownChanges)) {
            selection
                    .runProperty()
                    .getValue()
                    .ifPresent(run ->
                            changeList.getChildren().setAll(new ChangeRows(run.plan(), texts).byTarget(planned)));
        }
        shownChanges = planned;
    }

    /** Builds the step graph and list only while they are shown, because that is slow for a large plan. */
    @SuppressWarnings("ReferenceEquality") // Each dry run has its own plan.
    private void showSteps() {
        Optional<RunState> current = selection.runProperty().getValue();
        if (current.isEmpty()
                || board.viewProperty().getValue() == View.OVERVIEW
                || components.cardsProperty().getValue().isEmpty()) {
            // The rows of the old list refer to steps that a later plan may not have.
            stepViews = null;
            listContainer.getChildren().clear();
            graphContainer.getChildren().clear();
            return;
        }
        RunState run = current.get();
        StepViews views = stepViews != null && stepViews.plan() == run.plan() ? stepViews : createStepViews(run.plan());
        stepViews = views;
        for (int ordinal = 0; ordinal < run.plan().size(); ordinal++) {
            views.graph().updateStep(ordinal, run.status(ordinal), "");
            views.list().onStepChanged(ordinal);
        }
    }

    private StepViews createStepViews(Plan plan) {
        GraphModel graphModel = GraphModel.of(plan);
        GraphView graph = new GraphView(graphModel, plan, selection.labels(), new LaneLayout());
        graph.setOnSelected(selection::selectStep);
        graph.setEvidence(ordinal -> step(ordinal).evidence().message());
        StepList list = new StepList(selection.labels(), this::step, graphModel, plan, selection::selectStep);
        list.showOnly(this::isListed);
        graphContainer.getChildren().setAll(graph);
        listContainer.getChildren().setAll(list);
        return new StepViews(plan, graph, list);
    }

    private StepState step(int ordinal) {
        return selection.runProperty().getValue().orElseThrow().step(ordinal);
    }

    private void showSelectedStep() {
        int ordinal = selection.selectedStepProperty().getValue().intValue();
        if (stepViews != null && ordinal >= 0) {
            stepViews.graph().autoSelect(ordinal);
            stepViews.list().show(ordinal);
        }
    }
}
