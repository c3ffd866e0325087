// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.graph.StatusStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.NodeOrientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Shows the selected step: what it does, what it waits for and why, and any failure with its fix. */
public final class StepDetailPane extends UncachedScrollPane {
    private final PlanLabels labels;
    private final Supplier<List<Node>> failureActions;
    private final VBox content = new VBox();
    private final List<Label> factLabels = new ArrayList<>();
    /** The width available for text, in pixels. */
    private final DoubleProperty textWidth = new SimpleDoubleProperty(Double.MAX_VALUE);

    /**
     * Creates the pane.
     *
     * @param failureActions creates the action buttons each time a failure is shown
     */
    public StepDetailPane(
            ObservableValue<Optional<StepDetail>> detail, PlanLabels labels, Supplier<List<Node>> failureActions) {
        this.labels = labels;
        this.failureActions = failureActions;
        setId("run-detail");
        getStyleClass().add("run-detail");
        content.getStyleClass().add("run-detail-content");
        setContent(content);
        setFitToWidth(true);
        setFocusTraversable(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        setAccessibleText(texts().get("run.detail"));
        // The viewport bounds are reported in every layout. Binding to them directly would request another layout,
        // endlessly.
        viewportBoundsProperty()
                .addListener((observable, oldValue, newValue) -> textWidth.set(
                        Math.max(0, newValue.getWidth() - content.snappedLeftInset() - content.snappedRightInset())));
        detail.addListener((property, oldValue, newValue) -> {
            if (newValue.isPresent()
                    && oldValue.filter(newValue.get()::differsOnlyInFactTexts).isPresent()) {
                // This happens once a second during a run, so reuse the labels.
                for (int i = 0; i < factLabels.size(); i++) {
                    factLabels.get(i).setText(newValue.get().facts().get(i).text());
                }
            } else {
                show(newValue);
                if (!oldValue.map(StepDetail::ordinal).equals(newValue.map(StepDetail::ordinal))) {
                    // Scroll to the top when another step is selected.
                    setVvalue(0);
                }
            }
        });
        show(detail.getValue());
    }

    private Texts texts() {
        return labels.texts();
    }

    private void show(Optional<StepDetail> detail) {
        content.getChildren().clear();
        factLabels.clear();
        if (detail.isEmpty()) {
            content.getChildren().add(label(texts().get("run.detail.none"), "h-muted"));
            return;
        }
        StepDetail step = detail.get();
        Label title = label(step.title(), "h-strong");
        title.setId("run-detail-title");
        boolean stalled = step.stallCause().isPresent();
        Label status = label(
                (stalled ? labels.stalledShort() : labels.status(step.status())) + " · " + step.target(), "run-status");
        status.setGraphic(StatusStyle.createIcon(step.status()));
        StatusStyle.apply(status, step.status());
        if (stalled) {
            StatusStyle.markStalled(status);
            StatusStyle.markStalled(status.getGraphic());
        }
        FlowPane header = new FlowPane(10, 2, title, status);
        // A FlowPane gives each child its preferred width, so the widest one would push all text out of a narrow pane.
        header.setMinWidth(0);
        for (Label headerLabel : List.of(title, status)) {
            headerLabel.maxWidthProperty().bind(textWidth);
        }
        content.getChildren().add(header);
        if (step.slow()) {
            Label slow = label(texts().get("run.slow"), "h-warn");
            slow.setGraphic(Icon.WARNING.create("h-warn"));
            content.getChildren().add(slow);
        }
        step.stallCause().ifPresent(cause -> content.getChildren().add(stallCard(cause)));
        step.problem().ifPresent(problem -> content.getChildren().add(failureCard(problem)));
        for (StepDetail.Fact fact : step.facts()) {
            Label name = label(texts().get("run.fact." + fact.kind()), "run-fact-name");
            Label text = label(fact.text(), fact.verbatim() ? "h-mono" : "run-fact", "h-small");
            text.setId("run-fact-" + fact.kind());
            if (fact.text().contains("\n")) {
                // At some widths, JavaFX throws in PrismTextLayout when it wraps a multi-line text right-to-left.
                text.setNodeOrientation(NodeOrientation.LEFT_TO_RIGHT);
            }
            factLabels.add(text);
            content.getChildren().add(new VBox(1, name, text));
        }
    }

    /**
     * Creates the card for a stalled step. It is styled less prominently than a failure, because the stall may be
     * temporary and the run keeps waiting.
     */
    private Node stallCard(ProblemText cause) {
        Label title = label(cause.title(), "h-strong");
        title.setGraphic(Icon.WARNING.create("h-warn"));
        title.setId("run-hint-title");
        VBox card = new VBox(
                7,
                label(texts().get("run.hint"), "run-fact-name"),
                ProblemViews.withCopyButton(title, "run-hint-copy", () -> cause.toPlainText(texts()), texts()),
                label(cause.found(), "run-fact"));
        addRawOutput(card, cause.detail());
        addSection(card, "fix", cause.fix());
        card.getChildren().add(label(texts().get("run.hint.waits"), "h-muted", "h-small"));
        card.setId("run-hint");
        card.getStyleClass().add("run-hint");
        return card;
    }

    private Node failureCard(ProblemText problem) {
        Label title = label(problem.title(), "h-strong", "h-failed");
        title.setGraphic(Icon.ERROR.create("h-failed"));
        title.setId("run-problem-title");
        VBox card = new VBox(
                7,
                ProblemViews.withCopyButton(title, "run-problem-copy", () -> problem.toPlainText(texts()), texts()),
                label(problem.found(), "run-fact"));
        card.setId("run-problem");
        card.getStyleClass().add("run-problem");
        // Keep the buttons visible without scrolling, because they appear nowhere else while the card is shown.
        card.getChildren().addAll(failureActions.get());
        addRawOutput(card, problem.detail());
        addSection(card, "fix", problem.fix());
        addSection(card, "required", problem.required());
        addSection(card, "why", problem.why());
        VBox.setVgrow(card, Priority.NEVER);
        return card;
    }

    private void addRawOutput(VBox card, String rawOutput) {
        if (!rawOutput.isBlank()) {
            card.getChildren()
                    .add(new VBox(
                            1,
                            label(texts().get("run.problem.output"), "run-fact-name"),
                            label(rawOutput, "h-mono", "h-small")));
        }
    }

    private void addSection(VBox card, String key, String text) {
        if (!text.isEmpty()) {
            card.getChildren()
                    .add(new VBox(
                            1, label(texts().get("run.problem." + key), "run-fact-name"), label(text, "run-fact")));
        }
    }

    private static Label label(String text, String... classes) {
        Label label = Labels.singleLine(text, classes);
        label.setWrapText(true);
        return label;
    }
}
