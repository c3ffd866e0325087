// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.graph.PlanWords;
import dev.hearth.ui.graph.StatusLook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The selected step: what it does, what it waits for and why, and the failure with what to do. */
public final class DetailPane extends Scroll {
    private final PlanWords words;
    private final Supplier<List<Node>> remedies;
    private final VBox content = new Column();
    private final List<Label> facts = new ArrayList<>();
    /** For words, in pixels. */
    private final DoubleProperty room = new SimpleDoubleProperty(Double.MAX_VALUE);

    /** @param remedies what can be done about a failure, made anew for each that is shown */
    public DetailPane(ObservableValue<Optional<StepDetail>> detail, PlanWords words, Supplier<List<Node>> remedies) {
        this.words = words;
        this.remedies = remedies;
        setId("run-detail");
        getStyleClass().add("run-detail");
        content.getStyleClass().add("run-detail-content");
        setContent(content);
        setFitToWidth(true);
        setFocusTraversable(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        setAccessibleText(texts().get("run.detail"));
        // Told anew in every layout: what is bound to that itself asks for the next one, for ever.
        viewportBoundsProperty()
                .addListener((all, was, is) -> room.set(
                        Math.max(0, is.getWidth() - content.snappedLeftInset() - content.snappedRightInset())));
        detail.addListener((property, was, is) -> {
            if (is.isPresent() && was.filter(is.get()::reads).isPresent()) {
                // Once a second in a run: labels that stay cost nothing.
                for (int i = 0; i < facts.size(); i++) {
                    facts.get(i).setText(is.get().facts().get(i).text());
                }
            } else {
                show(is);
                if (!was.map(StepDetail::ordinal).equals(is.map(StepDetail::ordinal))) {
                    // Another step is read from its beginning.
                    setVvalue(0);
                }
            }
        });
        show(detail.getValue());
    }

    private Texts texts() {
        return words.texts();
    }

    private void show(Optional<StepDetail> detail) {
        content.getChildren().clear();
        facts.clear();
        if (detail.isEmpty()) {
            content.getChildren().add(label(texts().get("run.detail.none"), "h-muted"));
            return;
        }
        StepDetail step = detail.get();
        Label title = label(step.title(), "h-strong");
        title.setId("run-detail-title");
        Label status = label(words.status(step.status()) + " · " + step.place(), "run-status");
        status.setGraphic(StatusLook.picture(step.status()));
        StatusLook.show(status, step.status());
        FlowPane head = new FlowPane(10, 2, title, status);
        // It gives every part the width that it would like, and the widest would push all words out of a narrow pane.
        head.setMinWidth(0);
        for (Label part : List.of(title, status)) {
            part.maxWidthProperty().bind(room);
        }
        content.getChildren().add(head);
        if (step.slow()) {
            Label slow = label(texts().get("run.slow"), "h-warn");
            slow.setGraphic(Icon.WARNING.picture("h-warn"));
            content.getChildren().add(slow);
        }
        step.hindrance().ifPresent(cause -> content.getChildren().add(hint(cause, step.said())));
        step.problem().ifPresent(problem -> content.getChildren().add(card(problem, step.said())));
        for (StepDetail.Fact fact : step.facts()) {
            Label name = label(texts().get("run.fact." + fact.kind()), "run-fact-name");
            Label text = label(fact.text(), fact.exact() ? "h-mono" : "run-fact", "h-small");
            text.setId("run-fact-" + fact.kind());
            facts.add(text);
            content.getChildren().add(new Column(1, name, text));
        }
    }

    /** Quiet: it may pass, and the run goes on waiting. */
    private Node hint(ProblemText cause, String said) {
        Label title = label(cause.title(), "h-strong");
        title.setGraphic(Icon.WARNING.picture("h-warn"));
        title.setId("run-hint-title");
        VBox hint = new Column(
                7,
                label(texts().get("run.hint"), "run-fact-name"),
                title,
                label(cause.found(), "run-fact"),
                part("fix", cause.fix()),
                label(texts().get("run.hint.waits"), "h-muted", "h-small"));
        addSaid(hint, said);
        hint.setId("run-hint");
        hint.getStyleClass().add("run-hint");
        return hint;
    }

    private Node card(ProblemText problem, String said) {
        Label title = label(problem.title(), "h-strong", "h-failed");
        title.setGraphic(Icon.ERROR.picture("h-failed"));
        title.setId("run-problem-title");
        VBox card = new Column(7, title, label(problem.found(), "run-fact"));
        card.setId("run-problem");
        card.getStyleClass().add("run-problem");
        // In sight without scrolling: nowhere else are these buttons while the card is shown.
        card.getChildren().addAll(remedies.get());
        card.getChildren()
                .addAll(part("fix", problem.fix()), part("required", problem.required()), part("why", problem.why()));
        addSaid(card, said);
        VBox.setVgrow(card, Priority.NEVER);
        return card;
    }

    private void addSaid(VBox card, String said) {
        if (!said.isBlank()) {
            card.getChildren()
                    .add(new Column(
                            1,
                            label(texts().get("run.problem.said"), "run-fact-name"),
                            label(said, "h-mono", "h-small")));
        }
    }

    private Node part(String key, String text) {
        return new Column(1, label(texts().get("run.problem." + key), "run-fact-name"), label(text, "run-fact"));
    }

    private static Label label(String text, String... classes) {
        Label label = Words.line(text, classes);
        label.setWrapText(true);
        return label;
    }
}
