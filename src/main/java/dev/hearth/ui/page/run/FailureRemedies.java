// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import atlantafx.base.theme.Styles;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Offer;
import dev.hearth.text.ProblemText;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.trust.NewKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** In the card of a failure: what is most likely behind it, what can be done at once, and what else it may be. */
final class FailureRemedies extends Column {
    private final Causes causes;
    private final ObservableValue<Causes.Search> search;
    /** Whether another Hearth is in the way: then nothing else helps. */
    private final ObservableValue<Boolean> held;

    private final Texts texts;
    private final int step;
    private final VBox first = new Column(3);
    /** Below the buttons, which are in sight even in a small window. */
    private final VBox evidence = new Column(3);

    private final VBox others = new Column(8);
    private final FlowPane buttons;
    private final Button mend;
    private final Button again;
    /** Held here, because what it follows outlives this view. */
    private final InvalidationListener follows = changed -> show();

    /** @param search as the page tells it */
    FailureRemedies(
            RunViewModel model,
            Causes causes,
            ObservableValue<Causes.Search> search,
            TakeOver takeOver,
            NewKeys keys,
            Runnable retry,
            Runnable saveReport) {
        super(8);
        this.causes = causes;
        this.search = search;
        this.held = takeOver.offered();
        this.texts = model.words().texts();
        this.step = model.selectedProperty().get();
        mend = Buttons.of(
                "run-card-mend",
                Icon.PROPOSE,
                texts.get("run.button.mend"),
                () -> mendable().ifPresent(causes::mend),
                Styles.SMALL);
        again = Buttons.of("run-card-retry", Icon.RETRY, texts.get("run.button.retry"), retry, Styles.SMALL);
        // The failure is shown before the run has ended: other branches go on.
        ObservableValue<Boolean> runs = model.phaseProperty().map(Phase::running);
        again.disableProperty().bind(runs);
        mend.disableProperty().bind(runs);
        Buttons.says(mend, texts.get("help.run-mend"));
        Buttons.says(again, texts.get("help.run-retry"));
        Button stop = Buttons.of(
                "run-card-stop",
                Icon.FINISH,
                texts.get("run.button.stop-rest"),
                () -> model.stop(Event.Cancel.FINISH_STEPS),
                Styles.SMALL);
        Buttons.says(stop, texts.get("help.run-finish"));
        stop.disableProperty().bind(model.phaseProperty().map(phase -> phase != Phase.RUNNING));
        shownWhile(stop, runs);
        buttons = new FlowPane(
                8,
                6,
                mend,
                again,
                takeOver.button("run-card-take-over", retry, Styles.SMALL, Styles.ACCENT),
                keys.button(
                        "run-card-new-key",
                        model.problems(),
                        () -> model.planProperty().getValue().map(Prepared::spec),
                        retry,
                        Styles.SMALL),
                stop,
                Buttons.says(
                        Buttons.of(
                                "run-card-report", Icon.SAVE, texts.get("run.button.report"), saveReport, Styles.SMALL),
                        texts.get("help.run-report")));
        buttons.getChildren().forEach(button -> ((Region) button).setMinWidth(Region.USE_PREF_SIZE));
        first.setId("run-cause");
        others.setId("run-causes-other");
        evidence.setId("run-cause-evidence");
        getChildren()
                .addAll(first, buttons, evidence, Words.of(texts.get("run.retry.safe"), "h-muted", "h-small"), others);
        search.addListener(new WeakInvalidationListener(follows));
        held.addListener(new WeakInvalidationListener(follows));
        show();
    }

    private static void shownWhile(Button button, ObservableValue<Boolean> yes) {
        button.visibleProperty().bind(yes);
        button.managedProperty().bind(yes);
    }

    private Optional<Finding> mendable() {
        return causes.of(step).stream().filter(causes::mendable).findFirst();
    }

    private void show() {
        List<Finding> found = causes.of(step);
        Optional<Finding> mendable = mendable();
        boolean likeliest =
                mendable.filter(finding -> finding.equals(found.getFirst())).isPresent();
        mendable.ifPresent(finding -> mend.setText(words(finding)));
        mend.getStyleClass().remove(Styles.ACCENT);
        again.getStyleClass().remove(Styles.ACCENT);
        if (!held.getValue()) {
            (likeliest ? mend : again).getStyleClass().add(Styles.ACCENT);
        }
        if (!likeliest) {
            buttons.getChildren().remove(mend);
        } else if (!buttons.getChildren().contains(mend)) {
            buttons.getChildren().addFirst(mend);
        }
        first.getChildren().clear();
        evidence.getChildren().clear();
        others.getChildren().clear();
        if (found.isEmpty()) {
            if (search.getValue().looking()) {
                first.getChildren().add(Words.of(texts.get("run.cause.looking"), "h-muted", "h-small"));
            }
        } else {
            first.getChildren()
                    .add(Words.of(
                            texts.get(
                                    "run.cause.first",
                                    Map.of("cause", text(found.getFirst()).title())),
                            "h-medium"));
            evidence.getChildren().add(Words.of(text(found.getFirst()).found(), "run-fact"));
            if (likeliest) {
                evidence.getChildren().add(lines(found.getFirst()));
            }
            if (found.size() > 1) {
                others.getChildren().add(Words.of(texts.get("run.cause.others"), "run-fact-name"));
                found.stream()
                        .skip(1)
                        .forEach(other -> others.getChildren()
                                .add(other(
                                        other,
                                        !likeliest
                                                && mendable.filter(other::equals)
                                                        .isPresent())));
            }
        }
        shown(first, !first.getChildren().isEmpty());
        shown(evidence, !evidence.getChildren().isEmpty());
        shown(others, !others.getChildren().isEmpty());
    }

    /** @param mends whether the button belongs to it: it stands beside the cause that it puts right */
    private Node other(Finding other, boolean mends) {
        VBox cause = new Column(
                1,
                Words.of(text(other).title(), "h-medium"),
                Words.of(text(other).found(), "run-fact"));
        if (mends) {
            cause.getChildren().addAll(lines(other), mend);
            VBox.setMargin(mend, new Insets(4, 0, 0, 0));
        }
        return cause;
    }

    /** A machine that restarts is named on the button: pressing it is the yes. */
    private String words(Finding finding) {
        String restarted = finding.offers().stream()
                .filter(offer -> offer.mend().restarts())
                .map(Offer::node)
                .distinct()
                .collect(Collectors.joining(", "));
        return restarted.isEmpty()
                ? texts.get("run.button.mend")
                : texts.get("run.button.mend.restart", Map.of("nodes", restarted));
    }

    private static void shown(Region region, boolean yes) {
        region.setVisible(yes);
        region.setManaged(yes);
    }

    private ProblemText text(Finding finding) {
        return ProblemText.of(Objects.requireNonNull(finding.problem()), texts);
    }

    /** The very lines that would be run or written. */
    private Node lines(Finding finding) {
        return new Column(
                1,
                finding.offers().stream()
                        .map(offer -> Words.of(
                                texts.get(
                                        "run.cause.mend",
                                        Map.of(
                                                "node",
                                                offer.node(),
                                                "lines",
                                                offer.lines().stream().limit(3).collect(Collectors.joining("; "))
                                                        + (offer.lines().size() > 3 ? " …" : ""))),
                                "h-mono",
                                "h-small"))
                        .toArray(Node[]::new));
    }
}
