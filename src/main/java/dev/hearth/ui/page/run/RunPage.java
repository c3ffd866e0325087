// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.engine.plan.Plan;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentBoard;
import dev.hearth.ui.componentgraph.ComponentBoard.Column;
import dev.hearth.ui.componentgraph.ComponentBoard.View;
import dev.hearth.ui.componentgraph.ComponentOverview;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.PeriodicFxTask;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.GraphView;
import dev.hearth.ui.graph.LaneLayout;
import dev.hearth.ui.hostkey.ChangedHostKeyAction;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.steps.StepDetail;
import dev.hearth.ui.steps.StepDetailPane;
import dev.hearth.ui.steps.StepList;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The Build page: the component graph or the step graph at the top, and the selection's overview, steps and log below
 * it. All are views of one model.
 */
public final class RunPage implements WizardPage {
    /** The step graph's share of the height, which fits all lanes of three nodes in a typical window. */
    private static final double GRAPH_SHARE = 0.64;
    /** In a window shorter than this many pixels, the step graph shrinks to make space for a failure. */
    private static final double SHORT_WINDOW_HEIGHT = 640;

    private final RunViewModel model;
    private final VBox root = new VBox();
    private final DialogOverlay view = new DialogOverlay(root);
    private final StackPane graphContainer = new StackPane();
    private final StackPane listContainer = new StackPane();
    private final LogPane log;
    private final Region overview;
    private final StepDetailPane detail;
    private final ComponentBoard board;
    private final CloseDuringRunDialog closeDialog;
    private final PeriodicFxTask ticker;
    private @Nullable GraphView graph;
    private @Nullable StepList list;
    /** Whether the current selection change comes from the user rather than from the run. */
    private boolean userSelecting;
    /** Whether the selected step has failed. */
    private boolean failureShown;

    public RunPage(
            RunViewModel model,
            StaleLockTakeover lockTakeover,
            ChangedHostKeyAction newHostKeys,
            FailureDiagnosisViewModel diagnosis,
            RunReportViewModel reports) {
        this.model = model;
        // The buttons of a finished run disappear on retry, so move the focus to a defined place.
        Runnable retry = () -> {
            model.retry();
            if (list != null) {
                list.show(model.selectedProperty().get());
            }
            focusFirst();
        };
        ObservableValue<FailureDiagnosisViewModel.DiagnosisState> diagnosisState = DelayedBusyIndicator.of(
                diagnosis.diagnosisProperty(),
                FailureDiagnosisViewModel.DiagnosisState::running,
                FailureDiagnosisViewModel.DiagnosisState.NONE);
        Runnable report = () -> reports.openPreview(diagnosis::causesOf);
        log = new LogPane(model);
        closeDialog = new CloseDuringRunDialog(model);
        root.setId("page-run");
        root.getStyleClass().addAll("h-page", "run-page");
        Label placeholder = new Label(model.labels().texts().get("run.none"));
        placeholder.getStyleClass().add("h-muted");
        graphContainer.getChildren().add(placeholder);
        Texts texts = model.labels().texts();
        overview = new ComponentOverview(model.components(), texts).inScrollPane();
        detail = new StepDetailPane(
                model.detailProperty(),
                model.labels(),
                () -> List.of(new FailureActionsPane(
                        model, diagnosis, diagnosisState, lockTakeover, newHostKeys, retry, report)));
        board = new ComponentBoard(
                model.components(),
                texts,
                model::selectComponent,
                graphContainer,
                List.of(View.OVERVIEW, View.STEPS, View.LOG),
                List.of(listContainer, detail, overview, log));
        VBox.setVgrow(board, Priority.ALWAYS);
        model.detailProperty()
                .map(selected -> selected.flatMap(StepDetail::problem).isPresent())
                .subscribe(this::onFailureSelected);
        board.viewProperty().subscribe(() -> {
            arrangePane();
            filterByComponent();
        });
        model.components().selectedIdProperty().subscribe(this::filterByComponent);
        root.getChildren().addAll(new RunHeader(model, retry, lockTakeover, report, detail.visibleProperty()), board);
        reports.previewProperty()
                .subscribe(preview -> preview.ifPresentOrElse(
                        previewed -> view.show(RunReportDialog.of(previewed, reports)), view::hide));
        HostKeyDialog.install(view, newHostKeys.promptProperty(), model.labels().texts());
        ticker = new PeriodicFxTask(Duration.ofSeconds(1), model::tick);
        model.planProperty().subscribe(plan -> plan.map(PreparedPlan::plan).ifPresent(this::show));
        model.selectedProperty().subscribe(ordinal -> select(ordinal.intValue()));
        model.addStepListener((ordinal, status) -> {
            if (graph != null && list != null) {
                graph.updateStep(ordinal, status, model.hindranceTitle(ordinal));
                list.onStepChanged(ordinal);
            }
        });
        model.phaseProperty().subscribe(phase -> ticker.setRunning(phase.isRunning()));
    }

    private void onFailureSelected(boolean failed) {
        failureShown = failed;
        board.setStepGraphShare(failed && root.getHeight() < SHORT_WINDOW_HEIGHT ? 0.42 : GRAPH_SHARE);
        if (failed && board.viewProperty().getValue() == View.LOG) {
            board.showTab(View.OVERVIEW);
        }
        arrangePane();
    }

    /** Chooses the pane's columns. A failure gets more of the width, and all of it on the Overview tab. */
    private void arrangePane() {
        switch (board.viewProperty().getValue()) {
            case OVERVIEW -> {
                if (failureShown) {
                    board.setColumns(new Column(detail, 100));
                } else {
                    board.setColumns(new Column(detail, 50), new Column(overview, 50));
                }
            }
            case STEPS -> board.setColumns(new Column(listContainer, 40), new Column(detail, 60));
            case LOG -> board.setColumns(new Column(log, 100));
            case ALL_STEPS ->
                board.setColumns(
                        new Column(listContainer, 25),
                        new Column(detail, failureShown ? 44 : 32),
                        new Column(log, failureShown ? 31 : 43));
        }
    }

    /** Limits the step list and the log to the selected component, unless all steps are shown. */
    private void filterByComponent() {
        StepList steps = list;
        if (steps == null) {
            return;
        }
        boolean all = board.viewProperty().getValue() == View.ALL_STEPS;
        steps.showOnly(ordinal -> all || model.isInSelectedComponent(ordinal));
        if (!userSelecting) {
            steps.follow(model.selectedProperty().get());
        }
        log.showOnly(model.steps().filter(plan -> !all).stream()
                .flatMap(plan -> IntStream.range(0, plan.size())
                        .filter(model::isInSelectedComponent)
                        .mapToObj(ordinal -> plan.info(ordinal).id().value()))
                .collect(Collectors.toSet()));
    }

    private void show(Plan plan) {
        GraphModel graphModel = GraphModel.of(plan);
        GraphView graphView = new GraphView(graphModel, plan, model.labels(), new LaneLayout());
        StepList steps = new StepList(model.labels(), model::step, graphModel, plan, this::pick);
        graphView.setOnSelected(this::pick);
        graphView.setEvidence(model::evidence);
        for (int i = 0; i < plan.size(); i++) {
            graphView.updateStep(i, model.status(i), model.hindranceTitle(i));
        }
        graph = graphView;
        list = steps;
        graphContainer.getChildren().setAll(graphView);
        listContainer.getChildren().setAll(steps);
        log.show(graphModel);
        filterByComponent();
        select(model.selectedProperty().get());
    }

    private void pick(int ordinal) {
        userSelecting = true;
        model.select(ordinal);
        userSelecting = false;
    }

    private void select(int ordinal) {
        if (graph != null && list != null) {
            if (userSelecting) {
                graph.select(ordinal);
                list.show(ordinal);
            } else {
                graph.autoSelect(ordinal);
                list.follow(ordinal);
            }
        }
    }

    /** Enables or disables animations. They are off for screenshots and for users who prefer reduced motion. */
    public void setMotion(boolean enabled) {
        if (graph != null) {
            graph.setAnimationsEnabled(enabled);
        }
    }

    /**
     * Returns whether the window may close now. During a run it may not: the user is asked, and {@code close} is called
     * later if they choose to close.
     */
    public boolean mayClose(@Nullable Window owner, Runnable close) {
        if (!model.isRunning()) {
            return true;
        }
        closeDialog.show(owner, close);
        return false;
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
        if (board.viewProperty().getValue() != View.ALL_STEPS) {
            board.focusSelectedCard();
        } else if (list != null) {
            list.requestFocus();
        }
    }
}
