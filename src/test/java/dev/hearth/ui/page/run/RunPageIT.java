// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.HearthVersion;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.graph.GraphModel;
import dev.hearth.ui.steps.StepList;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.window.ViewModelFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Alert;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeCell;
import javafx.scene.control.TreeView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(HeadlessToolkit.class)
class RunPageIT {
    private final FakeDesktopIntegration desktop = new FakeDesktopIntegration();
    private static final int WIDTH = 1035;
    private static final int HEIGHT = 690;

    private final ScriptedRun scenario = new ScriptedRun(3);
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private RunViewModel model;
    private RunPage page;

    private Stage open(Theme theme) {
        model = new ViewModelFactory(scenario.adapters())
                .run(scenario.draft, texts, scenario::now, new PerFrameBatchDispatcher());
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
        return Fx.get(() -> {
            page = new RunPage(
                    model,
                    new ViewModelFactory(scenario.adapters()).lockTakeover(model, Runnable::run, Runnable::run),
                    scenario.newHostKeys(),
                    new ViewModelFactory(scenario.adapters())
                            .failureDiagnosis(model, scenario.draft, Runnable::run, Runnable::run),
                    new RunReportViewModel(model, desktop, Runnable::run, Runnable::run));
            Stage stage = Screenshots.show(theme, (Parent) page.view(), WIDTH, HEIGHT);
            model.onEnter();
            page.setMotion(false);
            return stage;
        });
    }

    @Test
    void sharesSelectionBetweenGraphListAndDetail() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins().startJoin("node2/join-server", 4);
        Fx.await("the join is selected", () -> model.selectedProperty().get() == scenario.ordinal("node2/join-server"));
        TreeView<?> list = (TreeView<?>) find(stage, "#run-steps");
        assertEquals(
                scenario.ordinal("node2/join-server"),
                Fx.get(() -> ((StepList.Item)
                                list.getSelectionModel().getSelectedItem().getValue())
                        .step()));
        assertEquals("Join as a server", Fx.get(() -> ((Labeled) find(stage, "#run-detail-title")).getText()));
        Fx.run(() -> list.getSelectionModel().select(0));
        Fx.await(
                "the selection follows the list",
                () -> model.selectedProperty().get() != scenario.ordinal("node2/join-server"));
        String title = Fx.get(() -> ((Labeled) find(stage, "#run-detail-title")).getText());
        assertEquals(
                model.labels()
                        .step(scenario.plan().info(model.selectedProperty().get())),
                title);
    }

    @Test
    void showsStallCauseInGraphAndListWithoutFailing() {
        Problem suspect = Problem.blocking(
                        ProblemCode.IMAGE_UNREACHABLE, Map.of("image", "docker.io/library/traefik:v3", "node", "node2"))
                .withDetail("dial tcp: lookup registry-1.docker.io on 192.168.5.1:53: no such host");
        ScriptedRun otherScenario = new ScriptedRun(3);
        RunViewModel stalledModel = new ViewModelFactory(otherScenario.adapters())
                .run(otherScenario.draft, texts, otherScenario::now, new PerFrameBatchDispatcher());
        otherScenario.draft.preparedProperty().set(Optional.of(otherScenario.prepared));
        Stage stage = Fx.get(() -> {
            RunPage shown = new RunPage(
                    stalledModel,
                    new ViewModelFactory(otherScenario.adapters())
                            .lockTakeover(stalledModel, Runnable::run, Runnable::run),
                    otherScenario.newHostKeys(),
                    new ViewModelFactory(otherScenario.adapters())
                            .failureDiagnosis(stalledModel, otherScenario.draft, Runnable::run, Runnable::run),
                    new RunReportViewModel(stalledModel, desktop, Runnable::run, Runnable::run));
            Stage opened = Screenshots.show(Theme.LIGHT, (Parent) shown.view(), WIDTH, HEIGHT);
            stalledModel.onEnter();
            shown.setMotion(false);
            return opened;
        });
        otherScenario.runUntilJoins().startJoin("node2/join-server", 1).pollStep("node2/join-server", 2, suspect);
        Fx.await("the cause is shown", () -> stage.getScene().lookup("#run-hint") != null);
        String cause = texts.get(
                "status.stalled-by",
                Map.of("cause", texts.get("problem." + suspect.code().id() + ".title")));
        assertTrue(Fx.get(() -> stage.getScene().lookup("#run-problem") == null), "the run has not failed");
        assertEquals(
                texts.get("problem." + suspect.code().id() + ".title"),
                Fx.get(() -> ((Labeled) find(stage, "#run-hint-title")).getText()));
        assertTrue(Fx.get(() -> stage.getScene().getRoot().lookupAll(".graph-box").stream()
                .anyMatch(box -> box.getAccessibleText().endsWith(cause))));
        assertEquals(
                List.of(),
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".graph-box").stream()
                        .flatMap(box -> ClippingCheck.findClipped((Parent) box).stream())
                        .filter(message -> message.contains("is cut"))
                        .toList()));
        assertTrue(Fx.get(() -> find(stage, "#run-steps .tree-cell:selected").getAccessibleText())
                .endsWith(cause));
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped((Parent) find(stage, "#run-steps .tree-cell:selected")).stream()
                        .filter(message -> message.contains("is cut"))
                        .toList()));
        Screenshots.takeInBothThemes(stage, "run-hindered", theme -> {});
        otherScenario.pollStep("node2/join-server", 3, null);
        Fx.await(
                "the hint disappears after the step recovers",
                () -> stage.getScene().lookup("#run-hint") == null);
        assertTrue(Fx.get(() -> stage.getScene().getRoot().lookupAll(".graph-box").stream()
                .noneMatch(box -> box.getAccessibleText().endsWith(cause))));
        Fx.run(stage::close);
    }

    @Test
    void showsLongActivityTextWithoutLayoutShift() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins().startJoin("node2/join-server", 4);
        Region activity = (Region) find(stage, "#run-now");
        Fx.await("the step is waiting", () -> ((Labeled) activity).getText().contains("elapsed (usually"));
        resize(stage, WIDTH / 2);
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(activity.getParent())).stream()
                        .filter(cut -> cut.contains("run-now"))
                        .toList());
        double height = activity.getHeight();
        scenario.satisfyStep("node2/join-server", "Ready");
        Fx.await("the step has finished", () -> !((Labeled) activity).getText().contains("elapsed (usually"));
        Screenshots.settle(stage);
        assertEquals(height, activity.getHeight());
        scenario.end(RunEvent.Outcome.CANCELLED);
        Fx.await("the run has ended", () -> !model.isRunning());
        Screenshots.settle(stage);
        assertTrue(activity.getHeight() < height, "a finished run leaves no empty row");
    }

    private static void resize(Stage stage, int width) {
        Fx.run(() -> stage.setWidth(width));
        Fx.await("the window is resized", () -> stage.getScene().getWidth() == width);
        Screenshots.settle(stage);
    }

    @Test
    void immediateStopNeedsInlineConfirmation() {
        Stage stage = open(Theme.LIGHT);
        scenario.start();
        Fx.run(() -> ((Button) find(stage, "#run-stop")).fire());
        assertEquals(List.of(), scenario.cancels);
        Fx.run(() -> ((Button) find(stage, "#run-keep")).fire());
        assertFalse(Fx.get(() -> find(stage, "#run-stop-confirm").getParent().isVisible()));
        Fx.run(() -> ((Button) find(stage, "#run-stop")).fire());
        Fx.run(() -> ((Button) find(stage, "#run-stop-confirm")).fire());
        assertEquals(List.of(RunEvent.CancelMode.NOW), scenario.cancels);
    }

    @Test
    void closesWindowAfterConfirmedRunHasEnded() {
        open(Theme.LIGHT);
        scenario.start();
        List<String> closed = new ArrayList<>();
        Alert alert = Fx.get(() -> new CloseDuringRunDialog(model).show(null, () -> closed.add("closed")));
        Fx.run(() -> ((Button) alert.getDialogPane()
                        .lookupButton(alert.getButtonTypes().getFirst()))
                .fire());
        assertEquals(List.of(RunEvent.CancelMode.FINISH_STEPS), scenario.cancels);
        assertEquals(List.of(), closed);
        scenario.end(RunEvent.Outcome.CANCELLED);
        Fx.await("the window closes after the run", () -> closed.equals(List.of("closed")));
        assertTrue(Fx.get(() -> page.mayClose(null, () -> closed.add("again"))));
    }

    @Test
    void filtersLogBySearchText() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins();
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        showIndividualLines(stage);
        Fx.await("all log lines have arrived", () -> log.getItems().size() > 60);
        Fx.run(() -> ((TextField) find(stage, "#run-log-search")).setText("pong from"));
        Fx.await("one log line remains", () -> log.getItems().size() == 1);
    }

    @Test
    void autoScrollsLogUntilUserNavigatesAway() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins();
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        showIndividualLines(stage);
        Fx.await("the last line is visible", () -> isAtEnd(log));
        press(log, KeyCode.HOME);
        Fx.await("the first line is visible", () -> !isAtEnd(log));
        scenario.startJoin("node2/join-server", 1).logOutput("node2/join-server", "another log line has arrived");
        Fx.await(
                "the log line has arrived",
                () -> log.getItems().getLast().toString().contains("another log line has arrived"));
        Fx.run(() -> {});
        assertFalse(Fx.get(() -> isAtEnd(log)), "the scroll position is kept while the user reads");
        press(log, KeyCode.END);
        scenario.logOutput("node2/join-server", "the last line is shown");
        Fx.await(
                "auto-scroll has resumed",
                () -> log.getItems().getLast().toString().contains("the last line is shown") && isAtEnd(log));
    }

    @Test
    void resumesAutoScrollOnNewRun() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins();
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        showIndividualLines(stage);
        Fx.await("the last line is visible", () -> isAtEnd(log));
        press(log, KeyCode.HOME);
        Fx.await("the first line is visible", () -> !isAtEnd(log));
        scenario.end(RunEvent.Outcome.CANCELLED);
        Fx.await("the run has ended", () -> !model.isRunning());
        assertFalse(Fx.get(() -> isAtEnd(log)));
        Fx.run(model::retry);
        scenario.runUntilJoins().logOutput("node2/join-server", "the last line is shown");
        Fx.await(
                "the log auto-scrolls",
                () -> log.getItems().getLast().toString().contains("the last line is shown") && isAtEnd(log));
    }

    @Test
    void followsOutputOfExpandedRunningStep() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins().startJoin("node2/join-server", 1).startJoin("node3/join-server", 1);
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        Fx.await("both nodes are joining", () -> rowIndex(log, "node3/join-server") > 0 && isAtEnd(log));
        Fx.run(() -> log.getSelectionModel().clearAndSelect(rowIndex(log, "node2/join-server")));
        press(log, KeyCode.ENTER);
        for (int i = 1; i <= 60; i++) {
            scenario.logOutput("node2/join-server", "line " + i);
        }
        Fx.await("the newest line is visible", () -> isLineVisible(log, "line 60"));
        Fx.run(() -> log.getSelectionModel().clearAndSelect(rowIndex(log, "node1/connect")));
        press(log, KeyCode.ENTER);
        for (int i = 61; i <= 120; i++) {
            scenario.logOutput("node2/join-server", "line " + i);
        }
        Fx.await(
                "the log lines have arrived",
                () -> log.getItems().stream().anyMatch(each -> each.toString().contains("line 120")));
        Screenshots.settle(stage);
        assertFalse(Fx.get(() -> isLineVisible(log, "line 120")), "the finished group is expanded");
    }

    private static int rowIndex(ListView<?> log, String step) {
        return IntStream.range(0, log.getItems().size())
                .filter(index -> ((LogRow) log.getItems().get(index)).step().equals(step))
                .findFirst()
                .orElse(-1);
    }

    private static boolean isLineVisible(ListView<?> log, String text) {
        return log.lookupAll(".list-cell").stream()
                .map(ListCell.class::cast)
                .anyMatch(cell -> cell.isVisible()
                        && String.valueOf(cell.getText()).endsWith(text)
                        && log.localToScene(log.getLayoutBounds())
                                .contains(
                                        cell.localToScene(cell.getLayoutBounds())
                                                .getCenterX(),
                                        cell.localToScene(cell.getLayoutBounds())
                                                .getCenterY()));
    }

    @Test
    void logFilterUsesReviewTargetNames() {
        Stage stage = open(Theme.LIGHT);
        ComboBox<String> target = Fx.get(() -> targetFilter(stage));
        assertEquals(
                List.of("All hosts", "In the cluster", "On this computer", "node1", "node2", "node3"),
                Fx.get(() -> target.getItems().stream()
                        .map(target.getConverter()::toString)
                        .sorted(Comparator.comparing(word -> word.startsWith("node")))
                        .toList()));
        scenario.runUntilJoins();
        Fx.run(() -> target.getSelectionModel().select("desktop"));
        Fx.await("only the matching log lines remain", () -> {
            List<?> rows = ((ListView<?>) find(stage, "#run-log")).getItems();
            return !rows.isEmpty()
                    && rows.stream().allMatch(each -> ((LogRow) each).step().startsWith("desktop/"));
        });
    }

    @SuppressWarnings("unchecked")
    private static ComboBox<String> targetFilter(Stage stage) {
        return (ComboBox<String>) find(stage, "#run-log-place");
    }

    @Test
    void mouseWheelPausesLogAutoScroll() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins();
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        showIndividualLines(stage);
        Fx.await("the last line is visible", () -> isAtEnd(log));
        scroll(log, 400);
        Fx.await("older lines are visible", () -> !isAtEnd(log));
        scenario.logOutput("node2/join-server", "another log line has arrived");
        Fx.await(
                "the log line has arrived",
                () -> log.getItems().getLast().toString().contains("another log line has arrived"));
        Screenshots.settle(stage);
        assertFalse(Fx.get(() -> isAtEnd(log)));
        scroll(log, -4000);
        scenario.logOutput("node2/join-server", "the last line is shown");
        Fx.await(
                "auto-scroll has resumed",
                () -> log.getItems().getLast().toString().contains("the last line is shown") && isAtEnd(log));
    }

    @Test
    void keepsStepListPositionUntilUserSelectsStep() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins().startJoin("node2/join-server", 1);
        TreeView<?> list = (TreeView<?>) find(stage, "#run-steps");
        Fx.await(
                "the list shows the selected step",
                () -> firstVisibleRow(list) > 0 && selected(list) == scenario.ordinal("node2/join-server"));
        Fx.run(list::requestFocus);
        scroll(list, 4000);
        Fx.await("the first row is visible", () -> firstVisibleRow(list) == 0);
        scenario.satisfyStep("node2/join-server", "Ready").startJoin("node3/join-server", 1);
        Fx.await(
                "the selection follows the run",
                () -> model.selectedProperty().get() == scenario.ordinal("node3/join-server"));
        Screenshots.settle(stage);
        assertEquals(0, Fx.get(() -> firstVisibleRow(list)));
        Node box = find(
                stage,
                "#graph-group-"
                        + GraphModel.of(scenario.plan())
                                .groupOf(scenario.ordinal("node2/join-server"))
                                .index());
        new FxRobot().clickOn(box);
        Fx.await("the selected step is shown", () -> firstVisibleRow(list) > 0);
    }

    private static void scroll(Node list, double up) {
        // The robot scrolls in whole wheel notches only, not by a distance in pixels.
        Fx.run(() -> {
            list.lookup(".indexed-cell")
                    .fireEvent(new ScrollEvent(
                            ScrollEvent.SCROLL,
                            5,
                            5,
                            5,
                            5,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            0,
                            up,
                            0,
                            up,
                            ScrollEvent.HorizontalTextScrollUnits.NONE,
                            0,
                            ScrollEvent.VerticalTextScrollUnits.NONE,
                            0,
                            0,
                            null));
        });
    }

    private static int selected(TreeView<?> list) {
        return ((StepList.Item) list.getSelectionModel().getSelectedItem().getValue()).step();
    }

    /** Returns the index of the first visible row. */
    private static int firstVisibleRow(TreeView<?> list) {
        return list.lookupAll(".tree-cell").stream()
                .<TreeCell<?>>map(node -> (TreeCell<?>) node)
                .filter(cell -> !cell.isEmpty() && cell.isVisible() && cell.getLayoutY() + cell.getHeight() > 1)
                .mapToInt(cell -> cell.getIndex())
                .min()
                .orElse(-1);
    }

    /** Switches the log from one row per step to one row per line. */
    private static void showIndividualLines(Stage stage) {
        Fx.run(() -> ((ComboBox<?>) find(stage, "#run-log-level"))
                .getSelectionModel()
                .select(1));
    }

    private static void press(ListView<?> log, KeyCode key) {
        KeyboardDriver.pressChordOn(log, key);
    }

    private static boolean isAtEnd(ListView<?> log) {
        return log.lookupAll(".scroll-bar").stream()
                .map(ScrollBar.class::cast)
                .filter(bar -> bar.getOrientation() == Orientation.VERTICAL)
                .allMatch(bar -> bar.getMax() - bar.getValue() < 0.01);
    }

    @Test
    void copiesVisibleOrSelectedLogLines() {
        Stage stage = open(Theme.LIGHT);
        scenario.runUntilJoins();
        ListView<?> log = (ListView<?>) find(stage, "#run-log");
        Fx.run(() -> ((TextField) find(stage, "#run-log-search")).setText("node1/connect"));
        Fx.await(
                "the log is filtered",
                () -> !log.getItems().isEmpty() && log.getItems().size() < 10);
        int shown = Fx.get(() -> log.getItems().size());
        Fx.run(() -> ((Button) find(stage, "#run-log-copy")).fire());
        List<String> copied =
                Fx.get(() -> Clipboard.getSystemClipboard().getString()).lines().toList();
        assertEquals(shown, copied.size());
        assertTrue(copied.getFirst().matches("\\d\\d:\\d\\d:\\d\\d \\w+ node1/connect: .+"), copied.getFirst());
        Fx.run(() -> log.getSelectionModel().selectIndices(0, 1));
        KeyboardDriver.pressChordOn(log, KeyCode.CONTROL, KeyCode.C);
        assertEquals(
                copied.subList(0, 2),
                Fx.get(() -> Clipboard.getSystemClipboard().getString()).lines().toList());
        Fx.run(() -> log.getSelectionModel().clearAndSelect(1));
        KeyboardDriver.pressChordOn(log, KeyCode.CONTROL, KeyCode.C);
        assertEquals(
                copied.subList(1, 2),
                Fx.get(() -> Clipboard.getSystemClipboard().getString()).lines().toList());
    }

    @Test
    void previewsReportBeforeSaving() {
        ScriptedRun otherScenario = new ScriptedRun(3);
        RunViewModel failed = new ViewModelFactory(otherScenario.adapters())
                .run(otherScenario.draft, texts, otherScenario::now, new PerFrameBatchDispatcher());
        otherScenario.draft.preparedProperty().set(Optional.of(otherScenario.prepared));
        Stage stage = Fx.get(() -> {
            RunPage shown = new RunPage(
                    failed,
                    new ViewModelFactory(otherScenario.adapters()).lockTakeover(failed, Runnable::run, Runnable::run),
                    otherScenario.newHostKeys(),
                    new ViewModelFactory(otherScenario.adapters())
                            .failureDiagnosis(failed, otherScenario.draft, Runnable::run, Runnable::run),
                    new RunReportViewModel(failed, desktop, Runnable::run, Runnable::run));
            Stage opened = Screenshots.show(Theme.LIGHT, (Parent) shown.view(), WIDTH, HEIGHT);
            failed.onEnter();
            shown.setMotion(false);
            return opened;
        });
        otherScenario.runUntilJoins().failStep("node2/join-server").end(RunEvent.Outcome.FAILED);
        Fx.await(
                "the run has failed",
                () -> stage.getScene().lookup("#run-card-retry") != null
                        && !find(stage, "#run-card-retry").isDisabled());
        assertFalse(Fx.get(() -> find(stage, "#run-retry").getParent().isVisible()), "no button is duplicated");
        Fx.run(() -> failed.select(0));
        assertTrue(Fx.get(() -> find(stage, "#run-retry").getParent().isVisible()), "the actions stay reachable");
        Fx.run(() -> ((Button) find(stage, "#run-report")).fire());
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(stage.getScene().getRoot())));
        String reportText = Fx.get(() -> ((TextInputControl) find(stage, "#report-text")).getText());
        assertTrue(reportText.contains("problem: step-timeout"), reportText);
        // Fix the version, so that the screenshot is the same in every release.
        Fx.run(() -> ((TextInputControl) find(stage, "#report-text"))
                .setText(reportText.replace("version: " + HearthVersion.current(), "version: 1.0.0")));
        Screenshots.takeInBothThemes(stage, "run-report", theme -> {});
        Fx.run(() -> ((Button) find(stage, "#report-cancel")).fire());
        assertTrue(Fx.get(() -> stage.getScene().lookup("#report-dialog") == null));
        Fx.run(stage::close);
    }

    private static Node find(Stage stage, String id) {
        Node node = stage.getScene().lookup(id);
        if (node == null) {
            throw new AssertionError("no " + id);
        }
        return node;
    }
}
