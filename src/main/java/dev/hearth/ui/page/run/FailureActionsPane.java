// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import atlantafx.base.theme.Styles;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.ChangedHostKeyAction;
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

/** The part of a failure's card that shows the most likely cause, the immediate actions and other possible causes. */
final class FailureActionsPane extends VBox {
    private final FailureDiagnosisViewModel diagnosis;
    private final ObservableValue<FailureDiagnosisViewModel.DiagnosisState> diagnosisState;
    /** Whether another Hearth instance holds the cluster lock, in which case no other action helps. */
    private final ObservableValue<Boolean> lockedByOther;

    private final Texts texts;
    private final int step;
    private final VBox likeliestCause = new VBox(3);
    /**
     * The evidence for the cause. It is placed below the buttons, so that the buttons stay visible in a small window.
     */
    private final VBox evidence = new VBox(3);

    private final VBox otherCauses = new VBox(8);
    private final FlowPane buttons;
    private final Button remediateButton;
    private final Button retryButton;
    /** Held in a field and registered as a weak listener, because the observed values outlive this view. */
    private final InvalidationListener updateListener = changed -> show();

    /**
     * Creates the pane.
     *
     * @param diagnosisState the diagnosis state as the page displays it
     */
    FailureActionsPane(
            RunViewModel model,
            FailureDiagnosisViewModel diagnosis,
            ObservableValue<FailureDiagnosisViewModel.DiagnosisState> diagnosisState,
            StaleLockTakeover lockTakeover,
            ChangedHostKeyAction newHostKeys,
            Runnable retry,
            Runnable saveReport) {
        super(8);
        this.diagnosis = diagnosis;
        this.diagnosisState = diagnosisState;
        this.lockedByOther = lockTakeover.offeredProperty();
        this.texts = model.labels().texts();
        this.step = model.selectedProperty().get();
        remediateButton = Buttons.of(
                "run-card-fix",
                Icon.SUGGEST,
                texts.get("run.button.fix"),
                () -> findRemediable().ifPresent(diagnosis::remediate),
                Styles.SMALL);
        retryButton = Buttons.of("run-card-retry", Icon.RETRY, texts.get("run.button.retry"), retry, Styles.SMALL);
        // The failure is shown before the run ends, because steps that do not depend on the failed one continue.
        ObservableValue<Boolean> running = model.phaseProperty().map(RunPhase::isRunning);
        retryButton.disableProperty().bind(running);
        remediateButton.disableProperty().bind(running);
        Buttons.withHelp(remediateButton, texts.get("help.run-fix"));
        Buttons.withHelp(retryButton, texts.get("help.run-retry"));
        Button stop = Buttons.of(
                "run-card-stop",
                Icon.FINISH,
                texts.get("run.button.stop-rest"),
                () -> model.stop(RunEvent.CancelMode.FINISH_STEPS),
                Styles.SMALL);
        Buttons.withHelp(stop, texts.get("help.run-finish"));
        stop.disableProperty().bind(model.phaseProperty().map(phase -> phase != RunPhase.RUNNING));
        bindVisibility(stop, running);
        buttons = new FlowPane(
                8,
                6,
                remediateButton,
                retryButton,
                lockTakeover.createButton("run-card-take-over", retry, Styles.SMALL, Styles.ACCENT),
                newHostKeys.createButton(
                        "run-card-new-key",
                        model.problems(),
                        () -> model.planProperty().getValue().map(PreparedPlan::spec),
                        retry,
                        Styles.SMALL),
                stop,
                Buttons.withHelp(
                        Buttons.of(
                                "run-card-report", Icon.SAVE, texts.get("run.button.report"), saveReport, Styles.SMALL),
                        texts.get("help.run-report")));
        buttons.getChildren().forEach(button -> ((Region) button).setMinWidth(Region.USE_PREF_SIZE));
        likeliestCause.setId("run-cause");
        otherCauses.setId("run-causes-other");
        evidence.setId("run-cause-evidence");
        getChildren()
                .addAll(
                        likeliestCause,
                        buttons,
                        evidence,
                        Labels.wrapping(texts.get("run.retry.safe"), "h-muted", "h-small"),
                        otherCauses);
        diagnosisState.addListener(new WeakInvalidationListener(updateListener));
        lockedByOther.addListener(new WeakInvalidationListener(updateListener));
        show();
    }

    private static void bindVisibility(Button button, ObservableValue<Boolean> visible) {
        button.visibleProperty().bind(visible);
        button.managedProperty().bind(visible);
    }

    private Optional<Finding> findRemediable() {
        return diagnosis.causesOf(step).stream().filter(diagnosis::canRemediate).findFirst();
    }

    private void show() {
        List<Finding> findings = diagnosis.causesOf(step);
        Optional<Finding> remediable = findRemediable();
        boolean likeliest = remediable
                .filter(finding -> finding.equals(findings.getFirst()))
                .isPresent();
        remediable.ifPresent(finding -> remediateButton.setText(remediateButtonText(finding)));
        remediateButton.getStyleClass().remove(Styles.ACCENT);
        retryButton.getStyleClass().remove(Styles.ACCENT);
        if (!lockedByOther.getValue()) {
            (likeliest ? remediateButton : retryButton).getStyleClass().add(Styles.ACCENT);
        }
        if (!likeliest) {
            buttons.getChildren().remove(remediateButton);
        } else if (!buttons.getChildren().contains(remediateButton)) {
            buttons.getChildren().addFirst(remediateButton);
        }
        likeliestCause.getChildren().clear();
        evidence.getChildren().clear();
        otherCauses.getChildren().clear();
        if (findings.isEmpty()) {
            if (diagnosisState.getValue().running()) {
                likeliestCause
                        .getChildren()
                        .add(Labels.wrapping(texts.get("run.cause.diagnosing"), "h-muted", "h-small"));
            }
        } else {
            likeliestCause
                    .getChildren()
                    .add(Labels.wrapping(
                            texts.get(
                                    "run.cause.first",
                                    Map.of("cause", text(findings.getFirst()).title())),
                            "h-medium"));
            evidence.getChildren().add(Labels.wrapping(text(findings.getFirst()).found(), "run-fact"));
            if (likeliest) {
                evidence.getChildren().add(commandPreview(findings.getFirst()));
            }
            if (findings.size() > 1) {
                otherCauses.getChildren().add(Labels.wrapping(texts.get("run.cause.others"), "run-fact-name"));
                findings.stream()
                        .skip(1)
                        .forEach(other -> otherCauses
                                .getChildren()
                                .add(otherCauseRow(
                                        other,
                                        !likeliest
                                                && remediable
                                                        .filter(other::equals)
                                                        .isPresent())));
            }
        }
        setShown(likeliestCause, !likeliestCause.getChildren().isEmpty());
        setShown(evidence, !evidence.getChildren().isEmpty());
        setShown(otherCauses, !otherCauses.getChildren().isEmpty());
    }

    /**
     * Creates the row for a less likely cause.
     *
     * @param remediates whether the remediation button belongs to this cause and is placed beside it
     */
    private Node otherCauseRow(Finding other, boolean remediates) {
        VBox cause = new VBox(
                1,
                Labels.wrapping(text(other).title(), "h-medium"),
                Labels.wrapping(text(other).found(), "run-fact"));
        if (remediates) {
            cause.getChildren().addAll(commandPreview(other), remediateButton);
            VBox.setMargin(remediateButton, new Insets(4, 0, 0, 0));
        }
        return cause;
    }

    /** Returns the button text. It names the nodes that will reboot, because pressing the button counts as consent. */
    private String remediateButtonText(Finding finding) {
        String rebootedNodes = finding.offers().stream()
                .filter(offer -> offer.remediation().requiresReboot())
                .map(RemediationOffer::node)
                .distinct()
                .collect(Collectors.joining(", "));
        return rebootedNodes.isEmpty()
                ? texts.get("run.button.fix")
                : texts.get("run.button.fix.restart", Map.of("nodes", rebootedNodes));
    }

    private static void setShown(Region region, boolean visible) {
        region.setVisible(visible);
        region.setManaged(visible);
    }

    private ProblemText text(Finding finding) {
        return ProblemText.of(Objects.requireNonNull(finding.problem()), texts);
    }

    /** Shows the exact lines that would be run or written. */
    private Node commandPreview(Finding finding) {
        return new VBox(
                1,
                finding.offers().stream()
                        .map(offer -> Labels.wrapping(
                                texts.get(
                                        "run.cause.remediation",
                                        Map.of(
                                                "node",
                                                offer.node(),
                                                "lines",
                                                offer.commands().stream()
                                                                .limit(3)
                                                                .collect(Collectors.joining("; "))
                                                        + (offer.commands().size() > 3 ? " …" : ""))),
                                "h-mono",
                                "h-small"))
                        .toArray(Node[]::new));
    }
}
