// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.domain.component.ComponentDependency;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemViews;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Describes the selected component: its problems, its purpose, what it needs and what breaks without it. */
public final class ComponentOverview extends VBox {
    /** Longer lists are shortened, so that they do not push the rest of the page out of view. */
    private static final int MAX_STEP_LINES = 6;

    private final ComponentTexts componentTexts;
    private final Texts texts;
    private final ObjectProperty<ComponentId> idOfShown = new SimpleObjectProperty<>(ComponentId.K3S);

    public ComponentOverview(ComponentGraphViewModel model, Texts texts) {
        super(8);
        this.texts = texts;
        this.componentTexts = new ComponentTexts(texts);
        setId("component-overview");
        // A run changes the card after every step, so rebuild only when a part that is shown here changes.
        model.selectedProperty()
                .map(card -> card.map(Content::of))
                .subscribe(content -> content.ifPresentOrElse(this::show, getChildren()::clear));
    }

    private record Content(
            ComponentInfo info,
            List<Problem> problems,
            List<Problem> warnings,
            List<String> notChecked,
            Optional<Drift> drift,
            List<String> pendingSteps) {
        static Content of(ComponentCard card) {
            return new Content(
                    card.info(),
                    card.problems(),
                    card.warnings(),
                    card.notChecked(),
                    card.drift(),
                    card.pendingSteps());
        }
    }

    /** Returns the overview in a scroll pane that the keyboard can reach. */
    public Region inScrollPane() {
        ScrollPane pane = new UncachedScrollPane(this);
        getStyleClass().add("run-detail-content");
        pane.setId("component-overview-scroll");
        pane.getStyleClass().add("run-detail");
        pane.setAccessibleText(texts.get("components.tab.overview"));
        pane.setFitToWidth(true);
        pane.setFocusTraversable(true);
        pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        idOfShown.subscribe(() -> pane.setVvalue(0));
        return pane;
    }

    private void show(Content content) {
        ComponentId id = content.info().id();
        idOfShown.set(id);
        getChildren().clear();
        for (Problem problem : content.problems()) {
            getChildren().add(problemCard(problem, getChildren().size()));
        }
        for (Problem warning : content.warnings()) {
            getChildren().add(problemCard(warning, getChildren().size()));
        }
        addSection(texts.get("components.section.not-checked"), String.join("\n", content.notChecked()));
        boolean drifted = content.drift().equals(Optional.of(Drift.DRIFTED));
        if (drifted) {
            addSteps(texts.get("components.section.drifted"), content.pendingSteps());
        }
        getChildren().add(Labels.wrapping(componentTexts.purpose(id), "run-fact"));
        for (ComponentDependency dependency : content.info().dependencies()) {
            String key = dependency.strength() == ComponentDependency.Strength.HARD ? "needs" : "after";
            addSection(
                    texts.get("components.section." + key, Map.of("name", componentTexts.name(dependency.component()))),
                    texts.get(dependency.reasonKey()));
        }
        addSection(texts.get("components.section.impact"), componentTexts.impact(id));
        if (!drifted) {
            addSteps(texts.get("components.section.steps"), content.pendingSteps());
            content.drift()
                    .ifPresent(drift -> addSection(texts.get("components.section.drift"), texts.get(drift.textKey())));
        }
    }

    private Node problemCard(Problem problem, int index) {
        ProblemText text = ProblemText.of(problem, texts);
        boolean blocking = problem.severity() == Severity.BLOCKING;
        Label title = Labels.wrapping(text.title(), "h-strong");
        title.setGraphic(
                switch (problem.severity()) {
                    case BLOCKING -> Icon.ERROR.create("h-failed");
                    case SHOULD_FIX -> Icon.WARNING.create("h-warn");
                    case INFO -> Icon.INFO.create("h-running");
                });
        VBox card = new VBox(
                6,
                ProblemViews.withCopyButton(
                        title, "component-problem-" + index + "-copy", () -> text.toPlainText(texts), texts));
        card.getChildren().addAll(ProblemViews.description(text, texts));
        card.getChildren().add(Labels.wrapping(text.fix(), "h-medium"));
        card.getStyleClass().addAll("component-problem", blocking ? "run-problem" : "run-hint");
        return card;
    }

    private void addSteps(String heading, List<String> titles) {
        if (titles.isEmpty()) {
            return;
        }
        int listed = titles.size() <= MAX_STEP_LINES ? titles.size() : MAX_STEP_LINES - 1;
        VBox section = new VBox(1, Labels.wrapping(heading, "run-fact-name"));
        titles.subList(0, listed).forEach(title -> section.getChildren().add(Labels.wrapping(title, "run-fact")));
        if (listed < titles.size()) {
            String more = texts.get("components.more", Map.of("count", String.valueOf(titles.size() - listed)));
            section.getChildren().add(Labels.wrapping(more, "h-muted", "h-small"));
        }
        getChildren().add(section);
    }

    private void addSection(String heading, String text) {
        if (!text.isEmpty()) {
            getChildren()
                    .add(new VBox(1, Labels.wrapping(heading, "run-fact-name"), Labels.wrapping(text, "run-fact")));
        }
    }
}
