// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.OperationType;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.StepState;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentBoard;
import dev.hearth.ui.componentgraph.ComponentBoard.Column;
import dev.hearth.ui.componentgraph.ComponentBoard.View;
import dev.hearth.ui.componentgraph.ComponentOverview;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.PeriodicFxTask;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.GraphView;
import dev.hearth.ui.graph.LaneLayout;
import dev.hearth.ui.hostkey.ChangedHostKeyAction;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.members.MembersCard;
import dev.hearth.ui.steps.StepDetailPane;
import dev.hearth.ui.steps.StepList;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;

/**
 * The dashboard of an existing cluster: overall health at the top, the health of each component in the middle, and the
 * selected component at the bottom.
 */
public final class ClusterPage implements WizardPage {
    /**
     * The height in pixels that a table of three nodes needs below the graph. The next constants are the graph's
     * minimum and maximum share of the page height.
     */
    private static final double MEMBERS_HEIGHT = 190;

    private static final double MIN_GRAPH_SHARE = 0.45;
    private static final double MAX_GRAPH_SHARE = 0.66;

    private final ClusterViewModel model;
    private final Texts texts;
    private final ClusterHeader header;
    private final VBox root = new CachingVBox();
    private final DialogOverlay view = new DialogOverlay(root);
    private final StackPane graphContainer = new StackPane();
    private final StackPane listContainer = new StackPane();
    private final ScrollPane members;
    private final Region overview;
    private final StepDetailPane detail;
    private final ComponentBoard board;
    private Optional<StepList> list = Optional.empty();
    private Optional<GraphView> graph = Optional.empty();
    private Optional<ClusterStepStates> shownStatus = Optional.empty();

    /**
     * Creates the page.
     *
     * @param keys handles changed SSH host keys
     * @param addNodeDialog creates the dialog that adds a node
     * @param navigate navigates to a field on another page
     */
    public ClusterPage(
            MaintenanceViewModel maintenance,
            ReplicaSuggestionsViewModel replicas,
            ChangedHostKeyAction keys,
            Supplier<ModalDialog> addNodeDialog,
            DesktopIntegration desktop,
            BiConsumer<PageId, FieldPath> navigate) {
        this.model = maintenance.cluster();
        this.texts = model.texts();
        this.header = new ClusterHeader(maintenance, keys, navigate);
        root.setId("page-cluster");
        root.getStyleClass().addAll("h-page", "run-page");
        MembersCard nodes = new MembersCard("cluster", List.of(), model.liveProperty(), texts);
        members = new UncachedScrollPane(nodes);
        // A binding would request a layout during every layout, because the bounds are republished each time.
        members.viewportBoundsProperty().subscribe(value -> nodes.setMinHeight(value.getHeight()));
        members.setId("cluster-members-scroll");
        members.setFitToWidth(true);
        members.getStyleClass().add("edge-to-edge");
        overview = new ComponentOverview(model.components(), texts).inScrollPane();
        detail = new StepDetailPane(model.detailProperty(), model.labels(), List::of);
        board = new ComponentBoard(
                model.components(),
                texts,
                model::selectComponent,
                graphContainer,
                List.of(View.OVERVIEW, View.STEPS),
                List.of(overview, listContainer, members, detail));
        board.heightProperty()
                .subscribe(height -> board.setStepGraphShare(
                        Math.clamp(1 - MEMBERS_HEIGHT / height.doubleValue(), MIN_GRAPH_SHARE, MAX_GRAPH_SHARE)));
        VBox.setVgrow(board, Priority.ALWAYS);
        root.getChildren().addAll(header, new ReplicaSuggestionsCard(replicas), board);
        model.statusProperty().subscribe(this::show);
        model.selectedProperty().subscribe(ordinal -> showSelectedStep());
        board.viewProperty().subscribe(this::arrangePane);
        model.components().selectedIdProperty().subscribe(id -> arrangePane());
        PeriodicFxTask.whileShown(root, Duration.ofSeconds(1), header::updateAge);
        maintenance
                .confirmationProperty()
                .subscribe(confirmation -> confirmation
                        .map(request -> request.operation() == OperationType.GROWTH
                                ? addNodeDialog.get()
                                : MaintenanceDialog.of(request.operation(), maintenance, keys, desktop, request.spec()))
                        .ifPresentOrElse(view::show, view::hide));
        HostKeyDialog.install(view, keys.promptProperty(), texts);
        root.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(window -> window instanceof Stage stage
                        ? stage.iconifiedProperty()
                        : window.showingProperty().map(showing -> !showing))
                .orElse(false)
                .subscribe(model::setHidden);
    }

    /** Chooses the pane's columns. The node table is part of the k3s overview. */
    private void arrangePane() {
        View shown = board.viewProperty().getValue();
        if (shown == View.ALL_STEPS) {
            board.setColumns(new Column(members, 50), new Column(detail, 50));
        } else if (shown == View.STEPS) {
            board.setColumns(new Column(listContainer, 40), new Column(detail, 60));
        } else if (model.components().selectedIdProperty().getValue().equals(ComponentId.K3S)) {
            board.setColumns(new Column(overview, 50), new Column(members, 50));
        } else {
            board.setColumns(new Column(overview, 100));
        }
        list.ifPresent(steps -> steps.showOnly(model::isInSelectedComponent));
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
                steps.showOnly(model::isInSelectedComponent);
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

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public void focusFirst() {
        header.focusFirst();
    }
}
