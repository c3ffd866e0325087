// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.steps.StepDetail;
import java.util.function.BooleanSupplier;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Shows the run's progress and current activity, and the buttons that stop it. Stopping immediately needs an inline
 * confirmation.
 */
final class RunHeader extends VBox {
    /** Whether the selected step is on screen. If it has failed, its card has the retry buttons. */
    private final ObservableValue<Boolean> detailShown;

    private final RunViewModel model;
    private final HBox confirmButtons;
    private final HBox stopButtons;
    private final HBox retryControl;
    private final Label activity;
    /**
     * The question that confirms an immediate stop. It replaces the activity text, so that the content below does not
     * shift.
     */
    private final Label question = Labels.wrapping("", "h-failed", "h-small");

    RunHeader(
            RunViewModel model,
            Runnable retryControl,
            StaleLockTakeover lockTakeover,
            Runnable saveReport,
            ObservableValue<Boolean> detailShown) {
        this.detailShown = detailShown;
        this.model = model;
        getStyleClass().addAll("h-card", "run-header");
        Label headline = label("run-headline", "h-title");
        headline.textProperty().bind(model.headlineProperty());
        activity = new StableHeightLabel(model::isRunning);
        activity.setId("run-now");
        activity.getStyleClass().addAll("h-muted", "h-small");
        activity.textProperty().bind(model.activityProperty());
        headline.setMinWidth(0);
        headline.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(headline, Priority.ALWAYS);
        Label elapsed = label("run-elapsed", "run-watch");
        elapsed.textProperty().bind(model.elapsedProperty());
        elapsed.setMinWidth(Region.USE_PREF_SIZE);
        elapsed.setAccessibleText(text("elapsed"));

        Label remaining = label("run-remaining", "h-muted", "h-small");
        remaining.textProperty().bind(model.remainingProperty());
        remaining.setMinWidth(Region.USE_PREF_SIZE);
        remaining
                .paddingProperty()
                .bind(remaining.textProperty().map(text -> new Insets(0, 0, 0, text.isEmpty() ? 0 : 12)));

        stopButtons = row(
                withHelp(button("finish", Icon.FINISH, () -> model.stop(RunEvent.CancelMode.FINISH_STEPS))),
                withHelp(button("stop", Icon.STOP, () -> setConfirmingStop(true))));
        question.setId("run-stop-question");
        Button confirmStop = button("stop-confirm", Icon.STOP, () -> model.stop(RunEvent.CancelMode.NOW));
        confirmStop.getStyleClass().add("danger");
        confirmButtons = row(button("keep", Icon.RUN, this::cancelStop), confirmStop);
        EscapeKeyHandler.install(confirmButtons, () -> {
            cancelStop();
            return true;
        });
        Button retry = withHelp(button("retry", Icon.RETRY, retryControl));
        retry.getStyleClass().add("accent");
        this.retryControl = row(
                withHelp(button("report", Icon.SAVE, saveReport)),
                lockTakeover.createButton("run-take-over", retryControl),
                retry);

        HBox top = new HBox(headline, elapsed, stopButtons, confirmButtons, this.retryControl);
        top.setSpacing(16);
        top.setAlignment(Pos.CENTER_LEFT);
        ProgressBar bar = new ProgressBar(0);
        bar.setId("run-progress");
        bar.setAccessibleText(text("progress"));
        bar.progressProperty().bind(model.progressProperty());
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.getStyleClass().add("run-progress");
        HBox.setHgrow(bar, Priority.ALWAYS);
        HBox progressRow = new HBox(bar, remaining);
        progressRow.setAlignment(Pos.CENTER_LEFT);
        Label notice = label("run-notice", "h-small");
        notice.textProperty().bind(model.noticeProperty());
        HBox noticeRow = ProblemViews.withCopyButton(
                notice, "run-notice-copy", notice::getText, model.labels().texts());
        noticeRow.visibleProperty().bind(notice.textProperty().isNotEmpty());
        noticeRow.managedProperty().bind(noticeRow.visibleProperty());
        getChildren().addAll(top, question, progressRow, activity, noticeRow);
        model.phaseProperty().subscribe(this::show);
        model.detailProperty().subscribe(this::updateRetryButtons);
        detailShown.subscribe(shown -> updateRetryButtons());
    }

    /**
     * A label whose text changes every second. It keeps its greatest height until the text stops changing, so that the
     * content below does not shift.
     */
    private static final class StableHeightLabel extends Label {
        private final BooleanSupplier changing;
        private double maxHeightSoFar;

        StableHeightLabel(BooleanSupplier changing) {
            this.changing = changing;
            setWrapText(true);
            setAlignment(Pos.TOP_LEFT);
            setMaxWidth(Double.MAX_VALUE);
            setMinHeight(Region.USE_PREF_SIZE);
        }

        @Override
        public void resize(double width, double height) {
            maxHeightSoFar = keepsHeight(width) ? Math.max(maxHeightSoFar, height) : height;
            super.resize(width, height);
        }

        @Override
        protected double computePrefHeight(double width) {
            double needed = super.computePrefHeight(width);
            return keepsHeight(width) ? Math.max(maxHeightSoFar, needed) : needed;
        }

        private boolean keepsHeight(double width) {
            return width == getWidth() && changing.getAsBoolean();
        }
    }

    private void show(RunPhase phase) {
        for (RunPhase each : RunPhase.values()) {
            pseudoClassStateChanged(PseudoClass.getPseudoClass(each.id()), each == phase);
        }
        setConfirmingStop(false);
        updateRetryButtons();
        activity.requestLayout();
        stopButtons.getChildren().getFirst().setDisable(phase != RunPhase.RUNNING);
        stopButtons.getChildren().getLast().setDisable(phase == RunPhase.STOPPING);
    }

    /** Shows the retry buttons unless the failure's own card shows them, so that they appear only once. */
    private void updateRetryButtons() {
        boolean cardShown = detailShown.getValue()
                && model.detailProperty().get().flatMap(StepDetail::problem).isPresent();
        setShown(retryControl, model.phaseProperty().getValue().isStopped() && !cardShown);
    }

    private void cancelStop() {
        setConfirmingStop(false);
        stopButtons.getChildren().getLast().requestFocus();
    }

    private void setConfirmingStop(boolean visible) {
        question.setText(
                visible
                        ? model.labels()
                                .texts()
                                .get("run.stop." + model.operation().id())
                        : "");
        setShown(confirmButtons, visible);
        setShown(question, visible);
        setShown(activity, !visible);
        setShown(stopButtons, !visible && model.isRunning());
        if (visible) {
            confirmButtons.getChildren().getFirst().requestFocus();
        }
    }

    private static void setShown(Region region, boolean visible) {
        region.setVisible(visible);
        region.setManaged(visible);
    }

    private Button button(String id, Icon icon, Runnable action) {
        Button button = Buttons.of("run-" + id, icon, text(id), action);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    private Button withHelp(Button button) {
        return Buttons.withHelp(button, model.labels().texts().get("help." + button.getId()));
    }

    private String text(String id) {
        return model.labels().texts().get("run.button." + id);
    }

    private static HBox row(Region... parts) {
        HBox row = new HBox(8, parts);
        row.setAlignment(Pos.CENTER_RIGHT);
        return row;
    }

    private static Label label(String id, String... classes) {
        Label label = new Label();
        label.setId(id);
        label.getStyleClass().addAll(classes);
        return label;
    }
}
