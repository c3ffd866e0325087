// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Age;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Pills;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.page.nodes.PreflightViewModel.Phase;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** What was found on the nodes, grouped by check, what matters first. */
final class PreflightCard extends Column {
    /**
     * From this width on, in pixels, the title has room for the button's word beside the two ways of showing the
     * checks.
     */
    private static final double WORDS = 440;

    private final PreflightViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Label age = Words.line("", "h-muted", "h-small");
    private final ObservableValue<PreflightViewModel.State> told;
    private final HBox headline = new HBox(10);
    private final VBox groups = new Column();
    private final Button again;
    private final Pills faces;
    private boolean matrix;

    PreflightCard(NodesViewModel nodes, DraftModel draft, Texts texts, InstantSource clock) {
        this.model = nodes.preflight();
        this.texts = texts;
        this.clock = clock;
        again = Buttons.of("preflight-run", Icon.RETRY, texts.get("preflight.run"), () -> again(nodes));
        Buttons.says(again, texts.get("help.preflight-run"));
        again.setMinWidth(USE_PREF_SIZE);
        age.setId("preflight-age");
        age.setMinWidth(USE_PREF_SIZE);
        groups.setId("preflight-groups");
        Scroll scroll = Scroll.list("preflight-scroll", texts.get("preflight.title"), groups);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        headline.setAlignment(Pos.CENTER_LEFT);
        scroll.managedProperty().bind(scroll.visibleProperty());
        scroll.visibleProperty().bind(Bindings.isNotEmpty(groups.getChildren()));
        faces = new Pills(
                        "preflight-as",
                        texts.get("preflight.as"),
                        List.of("groups", "matrix"),
                        List.of(texts.get("preflight.as.groups"), texts.get("preflight.as.matrix")))
                .small();
        faces.visibleProperty().bind(scroll.visibleProperty());
        faces.managedProperty().bind(faces.visibleProperty());
        again.contentDisplayProperty()
                .bind(Bindings.when(faces.visibleProperty().and(widthProperty().lessThan(WORDS)))
                        .then(ContentDisplay.GRAPHIC_ONLY)
                        .otherwise(ContentDisplay.LEFT));
        faces.onChosen(at -> {
            matrix = at == 1;
            show();
        });
        Card card = new Card(Icon.SHIELD, texts.get("preflight.title"), headline, scroll).withTools(faces, again);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        told = SteadySign.of(
                model.stateProperty(), state -> state.phase() == Phase.RUNNING, PreflightViewModel.State.NONE);
        told.addListener((all, was, is) -> show());
        model.stateProperty().subscribe(this::button);
        draft.draftProperty().addListener((all, was, is) -> headline());
        show();
    }

    /**
     * Runs the checks, or stops those that run; the button is not disabled meanwhile, because it would lose the focus.
     */
    private void again(NodesViewModel nodes) {
        if (!model.stop()) {
            nodes.check(() -> {});
        }
    }

    /** Says the age anew; called each time the page is shown and once a minute while it is. */
    void tick() {
        age.setText(told.getValue()
                .report()
                .map(report -> texts.get("preflight.age", Map.of("age", Age.of(report.at(), clock.instant(), texts))))
                .orElse(""));
    }

    /**
     * To where the first finding that stops the build is answered; where only its machine can be put right, to the
     * button that looks again.
     */
    void focusFirst() {
        List<Finding> open = model.current() ? model.open() : List.of();
        model.groups().stream()
                .flatMap(group -> group.findings().stream())
                .filter(open::contains)
                .findFirst()
                .flatMap(this::answer)
                .orElse(again)
                .requestFocus();
    }

    /** Its cell, its tick or that of all nodes, or what leaves it to Hearth. */
    private Optional<Node> answer(Finding finding) {
        return Stream.concat(
                        Stream.of("finding-" + finding.id(), "accept-" + finding.id(), "accept-all-" + finding.check()),
                        finding.offers().stream().map(offer -> "mend-" + finding.check() + "-" + offer.id()))
                .map(id -> groups.lookup("#" + id.replace('/', '-').replace('.', '-')))
                .flatMap(Stream::ofNullable)
                .findFirst();
    }

    /** What it does is true at once. */
    private void button(PreflightViewModel.State state) {
        boolean running = state.phase() == Phase.RUNNING;
        again.setGraphic((running ? Icon.CANCELLED : Icon.RETRY).picture());
        again.setText(
                texts.get(running ? "preflight.stop" : state.report().isEmpty() ? "preflight.run" : "preflight.again"));
    }

    private void show() {
        groups.setOpacity(told.getValue().phase() == Phase.RUNNING ? 0.5 : 1);
        if (matrix && !model.groups().isEmpty()) {
            groups.getChildren().setAll(new PreflightMatrix(model.groups(), model, texts));
            model.stateProperty()
                    .get()
                    .report()
                    .map(Report::links)
                    .filter(links -> !links.isEmpty())
                    .ifPresent(links -> groups.getChildren().add(new LinkMap(links, texts)));
        } else {
            groups();
        }
        tick();
        headline();
    }

    private void groups() {
        groups.getChildren()
                .setAll(model.groups().stream()
                        .filter(group -> group.worst() != Status.OK)
                        .map(group -> new FindingGroup(group, model, texts))
                        .toList());
        List<PreflightViewModel.Group> fine = model.groups().stream()
                .filter(group -> group.worst() == Status.OK)
                .toList();
        if (!fine.isEmpty()) {
            groups.getChildren().add(new FineChecks(fine, model, texts));
        }
    }

    private void headline() {
        PreflightViewModel.State state = told.getValue();
        switch (state.phase()) {
            case NOT_RUN -> say(Icon.NOT_CHECKED, "h-muted", texts.get("preflight.not-run"));
            case RUNNING -> say(Icon.RUNNING, "h-running", texts.get("preflight.running"));
            case RAN -> say();
        }
    }

    private void say() {
        if (!model.current()) {
            say(Icon.STALE, "h-warn", texts.get("preflight.stale"));
            return;
        }
        long blocking = model.open().stream()
                .filter(finding -> finding.status() == Status.BLOCKING)
                .count();
        long shouldFix = model.open().size() - blocking;
        if (blocking + shouldFix == 0) {
            long mended = model.mended();
            String all = String.valueOf(model.groups().size());
            say(
                    Icon.OK,
                    "h-done",
                    mended == 0
                            ? texts.get("preflight.ready", Map.of("count", all))
                            : texts.get("preflight.ready.mend", Map.of("count", String.valueOf(mended), "all", all)));
        } else {
            String open = texts.get(
                    blocking == 0
                            ? "preflight.open.should"
                            : shouldFix == 0 ? "preflight.open.blocking" : "preflight.open",
                    Map.of("blocking", String.valueOf(blocking), "should", String.valueOf(shouldFix)));
            // Below, nodes that fare the same stand in one row.
            boolean alike = model.open().stream().map(Finding::check).distinct().count()
                    < model.open().size();
            say(
                    blocking > 0 ? Icon.ERROR : Icon.WARNING,
                    blocking > 0 ? "h-failed" : "h-warn",
                    alike ? texts.get("preflight.open.counted", Map.of("open", open)) : open);
        }
    }

    private void say(Icon icon, String style, String text) {
        Label words = Words.of(text, style);
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMaxWidth(Double.MAX_VALUE);
        headline.getChildren().setAll(icon.picture(style), words, age);
    }
}
