// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.StepState;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentBoard;
import dev.hearth.ui.componentgraph.ComponentBoard.Column;
import dev.hearth.ui.componentgraph.ComponentBoard.View;
import dev.hearth.ui.componentgraph.ComponentOverview;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.GraphView;
import dev.hearth.ui.graph.LaneLayout;
import dev.hearth.ui.steps.StepDetailPane;
import dev.hearth.ui.steps.StepList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The dashboard's first section: the health of each component, and the selected component below. */
final class OverviewSection extends VBox {
    private final ClusterViewModel model;
    private final Texts texts;
    private final StackPane graphContainer = new StackPane();
    private final StackPane listContainer = new StackPane();
    private final Region overview;
    private final StepDetailPane detail;
    private final ComponentBoard board;
    private Optional<StepList> list = Optional.empty();
    private Optional<GraphView> graph = Optional.empty();
    private Optional<ClusterStepStates> shownStatus = Optional.empty();

    OverviewSection(ClusterViewModel model, ReplicaSuggestionsViewModel replicas) {
        this.model = model;
        this.texts = model.texts();
        getStyleClass().add("run-page");
        overview = new ComponentOverview(model.components(), texts).inScrollPane();
        detail = new StepDetailPane(model.detailProperty(), model.labels(), List::of);
        board = new ComponentBoard(
                model.components(),
                texts,
                model::selectComponent,
                graphContainer,
                List.of(View.OVERVIEW, View.STEPS),
                List.of(overview, listContainer, detail));
        VBox.setVgrow(board, Priority.ALWAYS);
        getChildren().addAll(new ReplicaSuggestionsCard(replicas), board);
        model.statusProperty().subscribe(this::show);
        model.selectedProperty().subscribe(ordinal -> showSelectedStep());
        board.viewProperty().subscribe(this::arrangePane);
        model.components().selectedIdProperty().subscribe(id -> arrangePane());
    }

    private void arrangePane() {
        if (board.viewProperty().getValue() == View.OVERVIEW) {
            board.setColumns(new Column(overview, 100));
        } else {
            board.setColumns(new Column(listContainer, 40), new Column(detail, 60));
        }
        list.ifPresent(steps -> steps.showOnly(this::isListed));
    }

    private boolean isListed(int ordinal) {
        return board.viewProperty().getValue() == View.ALL_STEPS || model.isInSelectedComponent(ordinal);
    }

    private void showSelectedStep() {
        int ordinal = model.selectedProperty().get();
        graph.ifPresent(graphView -> graphView.autoSelect(ordinal));
        list.ifPresent(steps -> steps.show(ordinal));
    }

    private void show(Optional<ClusterStepStates> status) {
        if (status.isEmpty()) {
            graph = Optional.empty();
            list = Optional.empty();
            listContainer.getChildren().clear();
            Label placeholder = new Label(texts.get("cluster.none"));
            placeholder.getStyleClass().add("h-muted");
            graphContainer.getChildren().setAll(placeholder);
        } else {
            if (graph.isEmpty()
                    || shownStatus
                            .filter(before ->
                                    before.prepared().equals(status.get().prepared()))
                            .isEmpty()) {
                Plan plan = status.get().prepared().plan();
                GraphModel graphModel = GraphModel.of(plan);
                StepList steps = new StepList(
                        model.labels(),
                        ordinal -> shownStatus.orElseThrow().step(ordinal),
                        graphModel,
                        plan,
                        model::select);
                steps.showOnly(this::isListed);
                listContainer.getChildren().setAll(steps);
                list = Optional.of(steps);
                GraphView graphView = new GraphView(graphModel, plan, model.labels(), new LaneLayout());
                graphView.setOnSelected(model::select);
                graphView.setEvidence(step -> shownStatus
                        .map(value -> value.step(step).evidence().message())
                        .orElse(LocalizableMessage.EMPTY));
                graphContainer.getChildren().setAll(graphView);
                graph = Optional.of(graphView);
            }
        }
        shownStatus = status;
        status.ifPresent(current -> graph.ifPresent(graphView -> updateSteps(graphView, current)));
    }

    private void updateSteps(GraphView graphView, ClusterStepStates status) {
        for (int ordinal = 0; ordinal < status.size(); ordinal++) {
            StepState state = status.step(ordinal);
            if (list.isPresent()) {
                list.get().onStepChanged(ordinal);
            }
            graphView.updateStep(
                    ordinal,
                    state.status(),
                    state.currentSuspectedCause()
                            .map(problem -> ProblemText.of(problem, texts).title())
                            .orElse(""));
        }
    }
}
