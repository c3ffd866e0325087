// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.plan.Plan;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.component.SteadySplit;
import dev.hearth.ui.fx.Piecemeal;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.fx.Ticker;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.graph.GraphView;
import dev.hearth.ui.graph.LaneLayout;
import dev.hearth.ui.steps.DetailPane;
import dev.hearth.ui.steps.StepDetail;
import dev.hearth.ui.trust.HostKeyDialog;
import dev.hearth.ui.trust.NewKeys;
import dev.hearth.ui.wizard.Page;
import dev.hearth.ui.wizard.PageLogic;
import java.time.Duration;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Above the graph, below it the list, the selected step and the log: four views of one model. */
public final class RunPage implements Page {
    /** Where list, step and log end; a failure has more to read. */
    private static final double[] LOOKING = {0.25, 0.57};

    private static final double[] READING = {0.25, 0.69};
    /** Of the height for the graph: all lanes of three nodes in a window of usual size. */
    private static final double WHOLE = 0.64;
    /** In a window that is lower, in pixels, the graph makes room for a failure. */
    private static final double LOW = 640;

    private final RunViewModel model;
    private final VBox root = new Column();
    private final Overlay view = new Overlay(root);
    private final StackPane graphPlace = new StackPane();
    private final StackPane listPlace = new StackPane();
    private final LogPane log;
    private final ClosingQuestion closing;
    private final Ticker seconds;
    private final Piecemeal making = new Piecemeal();
    private @Nullable GraphView graph;
    private @Nullable StepList list;
    /** Whether the user is choosing a step just now; else the run leads. */
    private boolean picked;

    public RunPage(RunViewModel model, TakeOver takeOver, NewKeys keys, Causes causes, Reporting reporting) {
        this.model = model;
        // Buttons for a run that has ended go when it begins anew; the focus does not go to just anything then.
        Runnable retry = () -> {
            model.retry();
            if (list != null) {
                list.show(model.selectedProperty().get());
            }
            focusFirst();
        };
        ObservableValue<Causes.Search> search =
                SteadySign.of(causes.searchProperty(), Causes.Search::looking, Causes.Search.NONE);
        Runnable report = () -> reporting.review(causes::of);
        log = new LogPane(model);
        closing = new ClosingQuestion(model);
        root.setId("page-run");
        root.getStyleClass().addAll("h-page", "run-page");
        Label none = new Label(model.words().texts().get("run.none"));
        none.getStyleClass().add("h-muted");
        graphPlace.getChildren().add(none);
        SteadySplit below = new SteadySplit(
                Orientation.HORIZONTAL,
                LOOKING,
                card(listPlace),
                card(new DetailPane(
                        model.detailProperty(),
                        model.words(),
                        () -> List.of(new FailureRemedies(model, causes, search, takeOver, keys, retry, report)))),
                card(log));
        SteadySplit all = new SteadySplit(Orientation.VERTICAL, new double[] {WHOLE}, card(graphPlace), below);
        VBox.setVgrow(all, Priority.ALWAYS);
        model.detailProperty()
                .map(detail -> detail.flatMap(StepDetail::problem).isPresent())
                .subscribe(failed -> {
                    below.share(failed ? READING : LOOKING);
                    all.share(failed && root.getHeight() < LOW ? 0.42 : WHOLE);
                });
        root.getChildren().addAll(new RunHeader(model, retry, takeOver, report), all);
        reporting
                .reviewProperty()
                .subscribe(
                        read -> read.ifPresentOrElse(some -> view.show(ReportDialog.of(some, reporting)), view::hide));
        HostKeyDialog.in(view, keys.questionProperty(), model.words().texts());
        seconds = new Ticker(Duration.ofSeconds(1), model::tick);
        model.planProperty().subscribe(plan -> plan.map(Prepared::plan).ifPresent(this::show));
        model.selectedProperty().subscribe(ordinal -> select(ordinal.intValue()));
        model.listen((ordinal, status) -> {
            if (graph != null && list != null) {
                graph.show(ordinal, status, model.cause(ordinal));
                list.changed(ordinal);
            }
        });
        model.phaseProperty().subscribe(phase -> seconds.turn(phase.running()));
    }

    private static Region card(Region content) {
        StackPane card = new StackPane(content);
        card.getStyleClass().addAll("h-card", "run-card");
        return card;
    }

    /** The picture and the list of a large plan each take a while. */
    private void show(Plan plan) {
        graph = null;
        list = null;
        making.begin(() -> {
            GraphModel groups = GraphModel.of(plan);
            making.then(() -> {
                GraphView picture = new GraphView(groups, plan, model.words(), new LaneLayout());
                making.then(() -> show(plan, groups, picture, new StepList(model, groups, plan, this::pick)));
            });
        });
    }

    private void show(Plan plan, GraphModel groups, GraphView picture, StepList steps) {
        picture.setOnPick(this::pick);
        picture.setEvidence(model::evidence);
        for (int i = 0; i < plan.size(); i++) {
            picture.show(i, model.status(i), model.cause(i));
        }
        graph = picture;
        list = steps;
        graphPlace.getChildren().setAll(picture);
        listPlace.getChildren().setAll(steps);
        log.show(groups);
        select(model.selectedProperty().get());
    }

    private void pick(int ordinal) {
        picked = true;
        model.select(ordinal);
        picked = false;
    }

    private void select(int ordinal) {
        if (graph != null && list != null) {
            if (picked) {
                graph.select(ordinal);
                list.show(ordinal);
            } else {
                graph.follow(ordinal);
                list.follow(ordinal);
            }
        }
    }

    /** Off for pictures and for whoever wants calm. */
    public void setMotion(boolean on) {
        making.finish();
        if (graph != null) {
            graph.setMotion(on);
        }
    }

    /**
     * Whether the window may close now. In a run it may not: the user is asked, and {@code close} is called later when
     * that is the answer.
     */
    public boolean mayClose(@Nullable Window owner, Runnable close) {
        if (!model.atWork()) {
            return true;
        }
        closing.ask(owner, close);
        return false;
    }

    @Override
    public PageLogic logic() {
        return model;
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public void focusFirst() {
        making.afterwards(() -> {
            if (list != null) {
                list.requestFocus();
            }
        });
    }
}
