// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.run.Event;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Escape;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.steps.StepDetail;
import java.util.function.BooleanSupplier;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** How far the run is, what goes on, and how to stop it. Stopping at once asks first, in place. */
final class RunHeader extends Column {
    private final RunViewModel model;
    private final HBox ask;
    private final HBox stop;
    private final HBox again;
    private final Label now;
    /** In the place of what goes on, so that nothing below jumps. */
    private final Label question = Words.of("", "h-failed", "h-small");

    RunHeader(RunViewModel model, Runnable again, TakeOver takeOver, Runnable saveReport) {
        this.model = model;
        getStyleClass().addAll("h-card", "run-header");
        Label headline = label("run-headline", "h-title");
        headline.textProperty().bind(model.headlineProperty());
        now = new SteadyLines(model::atWork);
        now.setId("run-now");
        now.getStyleClass().addAll("h-muted", "h-small");
        now.textProperty().bind(model.nowProperty());
        headline.setMinWidth(0);
        headline.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(headline, Priority.ALWAYS);
        Label elapsed = label("run-elapsed", "run-watch");
        elapsed.textProperty().bind(model.elapsedProperty());
        elapsed.setMinWidth(Region.USE_PREF_SIZE);
        elapsed.setAccessibleText(text("elapsed"));

        stop = row(
                helped(button("finish", Icon.FINISH, () -> model.stop(Event.Cancel.FINISH_STEPS))),
                helped(button("stop", Icon.STOP, () -> asks(true))));
        question.setId("run-stop-question");
        Button sure = button("stop-sure", Icon.STOP, () -> model.stop(Event.Cancel.NOW));
        sure.getStyleClass().add("danger");
        ask = row(button("keep", Icon.RUN, this::keep), sure);
        Escape.in(ask, () -> {
            keep();
            return true;
        });
        Button retry = helped(button("retry", Icon.RETRY, again));
        retry.getStyleClass().add("accent");
        this.again =
                row(helped(button("report", Icon.SAVE, saveReport)), takeOver.button("run-take-over", again), retry);

        HBox top = new HBox(headline, elapsed, stop, ask, this.again);
        top.setSpacing(16);
        top.setAlignment(Pos.CENTER_LEFT);
        ProgressBar bar = new ProgressBar(0);
        bar.setId("run-progress");
        bar.setAccessibleText(text("progress"));
        bar.progressProperty().bind(model.progressProperty());
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.getStyleClass().add("run-progress");
        Label notice = label("run-notice", "h-small");
        notice.textProperty().bind(model.noticeProperty());
        notice.visibleProperty().bind(notice.textProperty().isNotEmpty());
        notice.managedProperty().bind(notice.visibleProperty());
        getChildren().addAll(top, question, bar, now, notice);
        model.phaseProperty().subscribe(this::show);
        model.detailProperty().subscribe(this::offer);
    }

    /**
     * Words that change every second: the lines that they once needed stay until they rest, so that nothing below them
     * jumps.
     */
    private static final class SteadyLines extends Label {
        private final BooleanSupplier changing;
        private double most;

        SteadyLines(BooleanSupplier changing) {
            this.changing = changing;
            setWrapText(true);
            setAlignment(Pos.TOP_LEFT);
            setMaxWidth(Double.MAX_VALUE);
            setMinHeight(Region.USE_PREF_SIZE);
        }

        @Override
        public void resize(double width, double height) {
            most = holds(width) ? Math.max(most, height) : height;
            super.resize(width, height);
        }

        @Override
        protected double computePrefHeight(double width) {
            double needed = super.computePrefHeight(width);
            return holds(width) ? Math.max(most, needed) : needed;
        }

        private boolean holds(double width) {
            return width == getWidth() && changing.getAsBoolean();
        }
    }

    private void show(Phase phase) {
        for (Phase each : Phase.values()) {
            pseudoClassStateChanged(PseudoClass.getPseudoClass(each.id()), each == phase);
        }
        asks(false);
        offer();
        now.requestLayout();
        stop.getChildren().getFirst().setDisable(phase != Phase.RUNNING);
        stop.getChildren().getLast().setDisable(phase == Phase.STOPPING);
    }

    /** What there is to do after a failure stands once: in the failure's own card where that is shown. */
    private void offer() {
        boolean card = model.detailProperty().get().flatMap(StepDetail::problem).isPresent();
        shown(again, model.phaseProperty().getValue().stopped() && !card);
    }

    private void keep() {
        asks(false);
        stop.getChildren().getLast().requestFocus();
    }

    private void asks(boolean yes) {
        question.setText(
                yes ? model.words().texts().get("run.stop." + model.errand().id()) : "");
        shown(ask, yes);
        shown(question, yes);
        shown(now, !yes);
        shown(stop, !yes && model.atWork());
        if (yes) {
            ask.getChildren().getFirst().requestFocus();
        }
    }

    private static void shown(Region region, boolean yes) {
        region.setVisible(yes);
        region.setManaged(yes);
    }

    private Button button(String id, Icon icon, Runnable action) {
        Button button = Buttons.of("run-" + id, icon, text(id), action);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    private Button helped(Button button) {
        return Buttons.says(button, model.words().texts().get("help." + button.getId()));
    }

    private String text(String id) {
        return model.words().texts().get("run.button." + id);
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
