// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import atlantafx.base.theme.Styles;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.QuorumText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.ScrollIntoView;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.page.nodes.addnode.AddNodeViewModel.Step;
import dev.hearth.ui.page.nodes.editor.NodeEditor;
import dev.hearth.ui.page.nodes.editor.PreflightCard;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.HashMap;
import java.util.List;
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

/** The dialog that adds a node in three steps: host details, preflight checks and a review of the changes. */
public final class AddNodeDialog {
    /** Size of the step content, in pixels. */
    private static final double HEIGHT = 440;

    private static final double WIDTH = 632;

    private final AddNodeViewModel model;
    private final Texts texts;
    private final NodeEditor editor;
    private final PreflightCard checks;
    private final Label stepLabel = Labels.singleLine("", "h-muted");
    private final StackPane content = new StackPane();
    private final VBox rows = new VBox(12);
    private final VBox secrets = new VBox(7);
    private final Map<FieldModel, TextRow> secretRows = new HashMap<>();
    /** Whether the dry run is in progress. Empty during the delay before the busy indicator appears. */
    private final ObservableValue<Optional<Boolean>> dryRunning;

    private final Button back;
    private final Button next;

    private AddNodeDialog(AddNodeViewModel model, DesktopIntegration desktop) {
        this.model = model;
        this.texts = model.context().texts();
        this.editor = new NodeEditor(model.nodes(), model.draft(), texts, desktop);
        this.checks = new PreflightCard(
                model.nodes(), model.draft(), texts, model.context().clock());
        this.dryRunning = DelayedBusyIndicator.ofOptional(
                Bindings.createObjectBinding(
                        () -> model.stepProperty().getValue() == Step.REVIEW
                                && model.reviewedPlanProperty().getValue().isEmpty()
                                && model.problemsProperty().getValue().isEmpty(),
                        model.stepProperty(),
                        model.reviewedPlanProperty(),
                        model.problemsProperty()),
                running -> running);
        this.back = Buttons.of("add-node-back", Icon.BACK, texts.get("add-node.back"), model::back);
        this.next = Buttons.withHelp(
                Buttons.of("add-node-next", Icon.NEXT, texts.get("add-node.next"), model::next, Styles.ACCENT),
                texts.get("help.add-node-next"));
        content.setPrefSize(WIDTH, HEIGHT);
        content.setMinHeight(0);
    }

    /**
     * Creates the dialog.
     *
     * @param cancel closes the dialog and cancels the view model
     */
    public static ModalDialog open(AddNodeViewModel model, DesktopIntegration desktop, Runnable cancel) {
        return new AddNodeDialog(model, desktop).dialog(cancel);
    }

    private ModalDialog dialog(Runnable cancel) {
        Button cancelButton = Buttons.of("add-node-cancel", Icon.CANCELLED, texts.get("maintenance.cancel"), cancel);
        HBox buttons = new HBox(8, stepLabel, Labels.spacer(), cancelButton, back, next);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        Card card = new Card(Icon.ADD, texts.get("maintenance.add-node").replace("_", ""), secrets, content, buttons);
        card.setSpacing(12);
        ModalDialog dialog = new ModalDialog("add-node-dialog", card, editor.firstInput(), cancel);
        HostKeyDialog.install(dialog.overlay(), model.nodes().hostKeyCheck().promptProperty(), texts);
        // The dialog cannot navigate to a wizard page, so a problem moves the focus to the first empty secret field, or
        // else to the preflight findings.
        model.nodes().onNavigateToProblem(problem -> {
            Optional<TextRow> emptyRow = findEmptySecretRow();
            emptyRow.ifPresentOrElse(row -> row.input().requestFocus(), checks::focusFirst);
            ScrollIntoView.revealFocusOwner(checks);
        });
        model.stepProperty().subscribe(this::show);
        model.nodes().preflight().stateProperty().subscribe(state -> updateNextButton());
        model.dryRunProperty().subscribe(value -> updateReview());
        model.reviewedPlanProperty().subscribe(value -> updateReview());
        model.problemsProperty().subscribe(value -> updateReview());
        dryRunning.subscribe(value -> updateReview());
        model.missingSecrets().fieldsProperty().subscribe(this::showSecretFields);
        return dialog;
    }

    private void show(Step step) {
        boolean attached = back.getScene() != null;
        content.getChildren()
                .setAll(
                        switch (step) {
                            case CONNECTION -> hostStep();
                            case CHECKS -> checks;
                            case REVIEW -> reviewStep();
                        });
        stepLabel.setText(texts.get("add-node.step." + EnumIds.of(step)));
        back.setVisible(step != Step.CONNECTION);
        back.setManaged(back.isVisible());
        updateSecretsVisibility();
        // If the user went back during a check, the focus stays on Back.
        next.setDisable(false);
        updateNextButton();
        if (attached && step == Step.CONNECTION) {
            next.requestFocus();
        }
    }

    /**
     * Updates the Next button, which is disabled until the planned changes are displayed. A disabled button loses the
     * focus, so the focus moves to Back in the meantime. It stays there if Next would now add the node, so that a
     * repeated key press cannot start the run.
     */
    private void updateNextButton() {
        boolean reviewing = model.stepProperty().getValue() == Step.REVIEW;
        boolean needsRecheck = reviewing && model.missingSecrets().wasEdited();
        next.setText(texts.get(needsRecheck ? "add-node.refresh" : reviewing ? "add-node.go" : "add-node.next"));
        Buttons.withHelp(next, texts.get(reviewing && !needsRecheck ? "help.add-node-go" : "help.add-node-next"));
        next.setGraphic((needsRecheck ? Icon.RETRY : reviewing ? Icon.RUN : Icon.NEXT).create());
        boolean focused = next.isFocused();
        boolean wasDisabled = next.isDisabled();
        next.setDisable(!model.canContinue() || dryRunning.getValue().orElse(true));
        if (focused && next.isDisabled()) {
            back.requestFocus();
        } else if (wasDisabled && !next.isDisabled() && back.isFocused() && (needsRecheck || !reviewing)) {
            next.requestFocus();
        }
    }

    /** Shows the secret fields and focuses the first empty one, because the user cannot continue without it. */
    private void showSecretFields(List<FieldModel> fields) {
        boolean newFields = !secretRows.keySet().containsAll(fields);
        fields.forEach(field -> secretRows.computeIfAbsent(field, this::secretRow));
        secrets.getChildren().setAll(fields.stream().map(secretRows::get).toList());
        updateSecretsVisibility();
        if (newFields) {
            findEmptySecretRow().ifPresent(row -> row.input().requestFocus());
        }
    }

    private TextRow secretRow(FieldModel field) {
        TextRow row = TextRow.secret(field, field.field().path(), texts);
        row.input().setOnAction(event -> next.fire());
        field.textProperty().subscribe(text -> updateNextButton());
        return row;
    }

    private Optional<TextRow> findEmptySecretRow() {
        return model.missingSecrets().fieldsProperty().getValue().stream()
                .filter(field -> field.textProperty().get().isEmpty())
                .findFirst()
                .map(secretRows::get);
    }

    private void updateSecretsVisibility() {
        secrets.setVisible(model.stepProperty().getValue() != Step.CONNECTION && !secretRows.isEmpty());
        secrets.setManaged(secrets.isVisible());
    }

    private Node hostStep() {
        Label reachability = Labels.wrapping("", "h-small");
        reachability.setId("add-node-probe");
        model.sshReachabilityProperty()
                .subscribe(value ->
                        reachability.setText(texts.get(value.map(state -> "add-node.probe." + EnumIds.of(state))
                                .orElse("add-node.probe.unknown"))));
        Label quorum = Labels.wrapping("", "h-small");
        quorum.setId("add-node-quorum");
        model.draft().validationProperty().subscribe(checked -> {
            ClusterSpec spec = checked.spec();
            quorum.setText(spec == null ? "" : QuorumText.of(spec.quorum(), texts));
            quorum.setGraphic(
                    spec == null
                            ? null
                            : (spec.quorum().servers() % 2 == 0 ? Icon.WARNING : Icon.OK)
                                    .create(spec.quorum().servers() % 2 == 0 ? "h-warn" : "h-done"));
        });
        return UncachedScrollPane.of(new VBox(10, editor, reachability, quorum));
    }

    private Node reviewStep() {
        UncachedScrollPane scroll =
                UncachedScrollPane.focusableList("add-node-changes", texts.get("review.changes.title"), rows);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        updateReview();
        return scroll;
    }

    private void updateReview() {
        rows.getChildren().clear();
        dryRunning.getValue().ifPresent(running -> {
            if (running) {
                rows.getChildren().add(statusLabel(Icon.SEARCH, "h-running", texts.get("add-node.dry-run")));
            } else {
                model.problemsProperty()
                        .getValue()
                        .forEach(problem -> rows.getChildren().add(new ProblemRow(problem, texts)));
                if (model.missingSecrets().isBlocked()) {
                    rows.getChildren().add(statusLabel(Icon.INFO, "h-running", texts.get("add-node.secret-needed")));
                } else {
                    model.reviewedPlanProperty().getValue().ifPresent(this::showDryRunResult);
                }
            }
        });
        updateNextButton();
    }

    private void showDryRunResult(PreparedPlan prepared) {
        List<PlannedChange> firewallChanges = model.review().firewallChanges();
        boolean onlyFirewallChanges = model.review().existingNodeChangeCount() == 0 && !firewallChanges.isEmpty();
        String summary = onlyFirewallChanges
                ? texts.get(
                        "cli.add.firewall-rules",
                        Map.of(
                                "rules",
                                String.valueOf(firewallChanges.size()),
                                "nodes",
                                firewallChanges.stream()
                                        .map(PlannedChange::target)
                                        .distinct()
                                        .collect(Collectors.joining(", "))))
                : texts.get(
                        "cli.add.others",
                        Map.of(
                                "changes",
                                String.valueOf(model.review().existingNodeChangeCount()),
                                "nodes",
                                model.review().existingNodeNames()));
        rows.getChildren()
                .add(statusLabel(
                        onlyFirewallChanges
                                ? Icon.INFO
                                : model.review().existingNodeChangeCount() == 0 ? Icon.OK : Icon.ERROR,
                        onlyFirewallChanges
                                ? "h-running"
                                : model.review().existingNodeChangeCount() == 0 ? "h-done" : "h-failed",
                        summary));
        if (!model.review().restartedWorkloads().isEmpty()) {
            Label restartNote = Labels.wrapping(texts.get(
                    "cli.add.rolling-restart", Map.of("objects", model.review().restartedWorkloads())));
            restartNote.setId("add-node-rolling-restart");
            restartNote.setGraphic(Icon.INFO.create("h-running"));
            rows.getChildren().add(restartNote);
        }
        List<Problem> postponedProblems = model.postponed().problems();
        if (!postponedProblems.isEmpty()) {
            Label postponedNote = Labels.wrapping(texts.get("add-node.later"));
            postponedNote.setId("add-node-later");
            postponedNote.setGraphic(Icon.PENDING.create("h-muted"));
            rows.getChildren().add(postponedNote);
            postponedProblems.stream()
                    .filter(problem -> !MissingSecretFields.isSecretProblem(problem))
                    .forEach(problem -> rows.getChildren().add(new ProblemRow(problem, texts)));
        }
        rows.getChildren()
                .addAll(new ChangeRows(prepared.plan(), texts)
                        .of(model.dryRunProperty().getValue()));
    }

    private static Label statusLabel(Icon icon, String style, String text) {
        Label label = Labels.wrapping(text, "h-strong");
        label.setId("add-node-others");
        label.setGraphic(icon.create(style));
        return label;
    }
}
