// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.Change;
import dev.hearth.text.QuorumText;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.ChangeRows;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.component.InSight;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.TextRow;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.page.nodes.GrowthViewModel.Step;
import dev.hearth.ui.trust.HostKeyDialog;
import dev.hearth.ui.wizard.Desktop;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A node more, in three steps: where it is, whether it may join, what that changes. */
public final class GrowthDialog {
    /** Of what changes from step to step, in pixels. */
    private static final double HEIGHT = 440;

    private static final double WIDTH = 632;

    private final GrowthViewModel model;
    private final Texts texts;
    private final NodeEditor editor;
    private final PreflightCard checks;
    private final Label place = Words.line("", "h-muted");
    private final StackPane content = new StackPane();
    private final VBox rows = new Column(12);
    private final VBox secrets = new Column(7);
    private final Map<FieldModel, TextRow> asked = new HashMap<>();
    /** Whether it is looked what that changes; nothing while nobody knows whether that lasts. */
    private final ObservableValue<Optional<Boolean>> looks;

    private final Button back;
    private final Button next;

    private GrowthDialog(GrowthViewModel model, Desktop desktop) {
        this.model = model;
        this.texts = model.context().texts();
        this.editor = new NodeEditor(model.nodes(), model.draft(), texts, desktop);
        this.checks = new PreflightCard(
                model.nodes(), model.draft(), texts, model.context().clock());
        this.looks = SteadySign.orNothing(
                Bindings.createObjectBinding(
                        () -> model.stepProperty().getValue() == Step.REVIEW
                                && model.lookedProperty().getValue().isEmpty()
                                && model.problemsProperty().getValue().isEmpty(),
                        model.stepProperty(),
                        model.lookedProperty(),
                        model.problemsProperty()),
                on -> on);
        this.back = Buttons.of("growth-back", Icon.BACK, texts.get("growth.back"), model::back);
        this.next = Buttons.says(
                Buttons.of("growth-next", Icon.NEXT, texts.get("growth.next"), model::next, Styles.ACCENT),
                texts.get("help.growth-next"));
        content.setPrefSize(WIDTH, HEIGHT);
        content.setMinHeight(0);
    }

    /** @param cancel closes it, and lets the model give up */
    public static Dialog open(GrowthViewModel model, Desktop desktop, Runnable cancel) {
        return new GrowthDialog(model, desktop).dialog(cancel);
    }

    private Dialog dialog(Runnable cancel) {
        Button away = Buttons.of("growth-cancel", Icon.CANCELLED, texts.get("aftercare.cancel"), cancel);
        HBox buttons = new HBox(8, place, Words.gap(), away, back, next);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        Card card = new Card(Icon.ADD, texts.get("aftercare.growth").replace("_", ""), secrets, content, buttons);
        card.setSpacing(12);
        Dialog dialog = new Dialog("growth-dialog", card, editor.first(), cancel);
        HostKeyDialog.in(dialog.place(), model.nodes().keys().questionProperty(), texts);
        // Whatever leads anywhere here leads to what was found: there is no page around it.
        model.nodes().onLead(problem -> {
            Optional<TextRow> empty = empty();
            empty.ifPresentOrElse(row -> row.input().requestFocus(), checks::focusFirst);
            InSight.focused(checks);
        });
        model.stepProperty().subscribe(this::show);
        model.nodes().preflight().stateProperty().subscribe(state -> may());
        model.dryProperty().subscribe(found -> review());
        model.lookedProperty().subscribe(found -> review());
        model.problemsProperty().subscribe(found -> review());
        looks.subscribe(found -> review());
        model.missing().fieldsProperty().subscribe(this::ask);
        return dialog;
    }

    private void show(Step step) {
        boolean mine = back.getScene() != null;
        content.getChildren()
                .setAll(
                        switch (step) {
                            case WHERE -> where();
                            case CHECKS -> checks;
                            case REVIEW -> changes();
                        });
        place.setText(texts.get("growth.step." + step.name().toLowerCase(Locale.ROOT)));
        back.setVisible(step != Step.WHERE);
        back.setManaged(back.isVisible());
        seeSecrets();
        // Whoever went back while something was looked at stays on Back.
        next.setDisable(false);
        may();
        if (mine && step == Step.WHERE) {
            next.requestFocus();
        }
    }

    /**
     * Nobody goes on before they have seen what that changes. A button that is disabled would lose the focus: the one
     * beside it keeps it meanwhile, and for good where the next press would let the node join.
     */
    private void may() {
        boolean reviews = model.stepProperty().getValue() == Step.REVIEW;
        boolean again = reviews && model.missing().answered();
        next.setText(texts.get(again ? "look.again" : reviews ? "growth.go" : "growth.next"));
        Buttons.says(next, texts.get(reviews && !again ? "help.growth-go" : "help.growth-next"));
        next.setGraphic((again ? Icon.RETRY : reviews ? Icon.RUN : Icon.NEXT).picture());
        boolean focused = next.isFocused();
        boolean waited = next.isDisabled();
        next.setDisable(!model.mayGoOn() || looks.getValue().orElse(true));
        if (focused && next.isDisabled()) {
            back.requestFocus();
        } else if (waited && !next.isDisabled() && back.isFocused() && (again || !reviews)) {
            next.requestFocus();
        }
    }

    /** The first that is missing gets the focus: nothing else leads on. */
    private void ask(List<FieldModel> fields) {
        boolean more = !asked.keySet().containsAll(fields);
        fields.forEach(field -> asked.computeIfAbsent(field, this::row));
        secrets.getChildren().setAll(fields.stream().map(asked::get).toList());
        seeSecrets();
        if (more) {
            empty().ifPresent(row -> row.input().requestFocus());
        }
    }

    private TextRow row(FieldModel field) {
        TextRow row = TextRow.secret(field, field.field().path(), texts);
        row.input().setOnAction(event -> next.fire());
        field.textProperty().subscribe(text -> may());
        return row;
    }

    private Optional<TextRow> empty() {
        return model.missing().fieldsProperty().getValue().stream()
                .filter(field -> field.textProperty().get().isEmpty())
                .findFirst()
                .map(asked::get);
    }

    private void seeSecrets() {
        secrets.setVisible(model.stepProperty().getValue() != Step.WHERE && !asked.isEmpty());
        secrets.setManaged(secrets.isVisible());
    }

    private Node where() {
        Label there = Words.of("", "h-small");
        there.setId("growth-there");
        model.thereProperty()
                .subscribe(found -> there.setText(texts.get(
                        found.map(state -> "growth.there." + state.name().toLowerCase(Locale.ROOT))
                                .orElse("growth.there.unknown"))));
        Label quorum = Words.of("", "h-small");
        quorum.setId("growth-quorum");
        model.draft().checkedProperty().subscribe(checked -> {
            ClusterSpec spec = checked.spec();
            quorum.setText(spec == null ? "" : QuorumText.of(spec.quorum(), texts));
            quorum.setGraphic(
                    spec == null
                            ? null
                            : (spec.quorum().servers() % 2 == 0 ? Icon.WARNING : Icon.OK)
                                    .picture(spec.quorum().servers() % 2 == 0 ? "h-warn" : "h-done"));
        });
        return Scroll.of(new Column(10, editor, there, quorum));
    }

    private Node changes() {
        Scroll scroll = Scroll.list("growth-changes", texts.get("review.changes.title"), rows);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        review();
        return scroll;
    }

    private void review() {
        rows.getChildren().clear();
        looks.getValue().ifPresent(on -> {
            if (on) {
                rows.getChildren().add(others(Icon.LOOKING, "h-running", texts.get("growth.looking")));
            } else {
                model.problemsProperty()
                        .getValue()
                        .forEach(problem -> rows.getChildren().add(new ProblemRow(problem, texts)));
                if (model.missing().lacking()) {
                    rows.getChildren().add(others(Icon.INFO, "h-running", texts.get("growth.unseen")));
                } else {
                    model.lookedProperty().getValue().ifPresent(this::looked);
                }
            }
        });
        may();
    }

    private void looked(Prepared prepared) {
        List<Change> openings = model.openings();
        boolean opens = model.elsewhere() == 0 && !openings.isEmpty();
        String said = opens
                ? texts.get(
                        "cli.add.openings",
                        Map.of(
                                "rules",
                                String.valueOf(openings.size()),
                                "nodes",
                                openings.stream().map(Change::place).distinct().collect(Collectors.joining(", "))))
                : texts.get(
                        "cli.add.others",
                        Map.of("changes", String.valueOf(model.elsewhere()), "nodes", model.others()));
        rows.getChildren()
                .add(others(
                        opens ? Icon.INFO : model.elsewhere() == 0 ? Icon.OK : Icon.ERROR,
                        opens ? "h-running" : model.elsewhere() == 0 ? "h-done" : "h-failed",
                        said));
        if (!model.everywhere().isEmpty()) {
            Label anew = Words.of(texts.get("cli.add.everywhere", Map.of("objects", model.everywhere())));
            anew.setId("growth-everywhere");
            anew.setGraphic(Icon.INFO.picture("h-running"));
            rows.getChildren().add(anew);
        }
        List<Problem> later = model.postponed().problems();
        if (!later.isEmpty()) {
            Label waits = Words.of(texts.get("growth.later"));
            waits.setId("growth-later");
            waits.setGraphic(Icon.PENDING.picture("h-muted"));
            rows.getChildren().add(waits);
            later.stream()
                    .filter(problem -> !MissingSecrets.asks(problem))
                    .forEach(problem -> rows.getChildren().add(new ProblemRow(problem, texts)));
        }
        rows.getChildren()
                .addAll(new ChangeRows(prepared.plan(), texts)
                        .of(model.dryProperty().getValue()));
    }

    private static Label others(Icon icon, String style, String text) {
        Label others = Words.of(text, "h-strong");
        others.setId("growth-others");
        others.setGraphic(icon.picture(style));
        return others;
    }
}
