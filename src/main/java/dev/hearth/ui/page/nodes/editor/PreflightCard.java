// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.preflight.CheckResultRow;
import dev.hearth.ui.page.nodes.preflight.NodeLinkMatrix;
import dev.hearth.ui.page.nodes.preflight.PassedChecksRow;
import dev.hearth.ui.page.nodes.preflight.PreflightMatrix;
import dev.hearth.ui.page.nodes.preflight.PreflightViewModel;
import dev.hearth.ui.page.nodes.preflight.PreflightViewModel.Phase;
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

/** Shows the preflight findings grouped by check, most severe first. */
public final class PreflightCard extends VBox {
    /** Minimum width in pixels at which the button's text fits beside the view switch. */
    private static final double MIN_WIDTH_FOR_BUTTON_TEXT = 440;

    private final PreflightViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final ObservableValue<PreflightViewModel.State> displayedState;
    private final HBox headline = new HBox(10);
    private final VBox groups = new VBox();
    private final Button runButton;
    private final SegmentedControl viewSwitch;
    private boolean matrixMode;

    public PreflightCard(NodesViewModel nodes, DraftModel draft, Texts texts, InstantSource clock) {
        this.model = nodes.preflight();
        this.texts = texts;
        this.clock = clock;
        runButton = Buttons.of("preflight-run", Icon.RETRY, texts.get("preflight.run"), () -> toggleChecks(nodes));
        Buttons.withHelp(runButton, texts.get("help.preflight-run"));
        runButton.setMinWidth(USE_PREF_SIZE);
        age.setId("preflight-age");
        age.setMinWidth(USE_PREF_SIZE);
        groups.setId("preflight-groups");
        UncachedScrollPane scroll =
                UncachedScrollPane.focusableList("preflight-scroll", texts.get("preflight.title"), groups);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        headline.setAlignment(Pos.CENTER_LEFT);
        scroll.managedProperty().bind(scroll.visibleProperty());
        scroll.visibleProperty().bind(Bindings.isNotEmpty(groups.getChildren()));
        viewSwitch = new SegmentedControl(
                        "preflight-as",
                        texts.get("preflight.as"),
                        List.of("groups", "matrix"),
                        List.of(texts.get("preflight.as.groups"), texts.get("preflight.as.matrix")))
                .compact();
        viewSwitch.visibleProperty().bind(scroll.visibleProperty());
        viewSwitch.managedProperty().bind(viewSwitch.visibleProperty());
        runButton
                .contentDisplayProperty()
                .bind(Bindings.when(
                                viewSwitch.visibleProperty().and(widthProperty().lessThan(MIN_WIDTH_FOR_BUTTON_TEXT)))
                        .then(ContentDisplay.GRAPHIC_ONLY)
                        .otherwise(ContentDisplay.LEFT));
        viewSwitch.onSelected(index -> {
            matrixMode = index == 1;
            show();
        });
        Card card = new Card(Icon.SHIELD, texts.get("preflight.title"), headline, scroll)
                .withHeaderControls(viewSwitch, runButton);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        displayedState = DelayedBusyIndicator.of(
                model.stateProperty(), state -> state.phase() == Phase.RUNNING, PreflightViewModel.State.NONE);
        displayedState.addListener((observable, oldValue, newValue) -> show());
        model.stateProperty().subscribe(this::updateButton);
        draft.draftProperty().addListener((observable, oldValue, newValue) -> updateHeadline());
        show();
    }

    /**
     * Runs the checks, or stops running ones. The button stays enabled meanwhile, because it would otherwise lose the
     * focus.
     */
    private void toggleChecks(NodesViewModel nodes) {
        if (!model.stop()) {
            nodes.runPreflight(() -> {});
        }
    }

    /** Updates the displayed age. Called each time the page is shown. */
    public void updateAge() {
        age.setText(displayedState
                .getValue()
                .report()
                .map(report -> texts.get(
                        "preflight.age",
                        Map.of("age", RelativeTime.format(report.finishedAt(), clock.instant(), texts))))
                .orElse(""));
    }

    /**
     * Focuses the control that resolves the first blocking finding, or the re-check button if the finding can only be
     * fixed on the machine.
     */
    public void focusFirst() {
        List<Finding> unresolved = model.isResultCurrent() ? model.unresolvedFindings() : List.of();
        model.groups().stream()
                .flatMap(group -> group.findings().stream())
                .filter(unresolved::contains)
                .findFirst()
                .flatMap(this::findControl)
                .orElse(runButton)
                .requestFocus();
    }

    /**
     * Finds the control for a finding: its matrix cell, its per-node or all-nodes checkbox, or its remediation button.
     */
    private Optional<Node> findControl(Finding finding) {
        return Stream.concat(
                        Stream.of("finding-" + finding.id(), "accept-" + finding.id(), "accept-all-" + finding.check()),
                        finding.offers().stream().map(offer -> "fix-" + finding.check() + "-" + offer.id()))
                .map(id -> groups.lookup("#" + id.replace('/', '-').replace('.', '-')))
                .flatMap(Stream::ofNullable)
                .findFirst();
    }

    /**
     * Updates the button immediately, without the busy indicator's delay, so that its label always matches its action.
     */
    private void updateButton(PreflightViewModel.State state) {
        boolean running = state.phase() == Phase.RUNNING;
        runButton.setGraphic((running ? Icon.CANCELLED : Icon.RETRY).create());
        runButton.setText(
                texts.get(running ? "preflight.stop" : state.report().isEmpty() ? "preflight.run" : "preflight.again"));
    }

    private void show() {
        groups.setOpacity(displayedState.getValue().phase() == Phase.RUNNING ? 0.5 : 1);
        if (matrixMode && !model.groups().isEmpty()) {
            groups.getChildren().setAll(new PreflightMatrix(model.groups(), model, texts));
            model.stateProperty()
                    .get()
                    .report()
                    .map(Report::links)
                    .filter(links -> !links.isEmpty())
                    .ifPresent(links -> groups.getChildren().add(new NodeLinkMatrix(links, texts)));
        } else {
            showGroups();
        }
        updateAge();
        updateHeadline();
    }

    private void showGroups() {
        groups.getChildren()
                .setAll(model.rootCauseGroups().stream()
                        .map(group -> new CheckResultRow(group, model, texts))
                        .toList());
        List<PreflightViewModel.Group> passed = model.groups().stream()
                .filter(group -> group.worstStatus() == Status.OK)
                .toList();
        if (!passed.isEmpty()) {
            groups.getChildren().add(new PassedChecksRow(passed, model, texts));
        }
    }

    private void updateHeadline() {
        PreflightViewModel.State state = displayedState.getValue();
        switch (state.phase()) {
            case NOT_RUN -> setHeadline(Icon.NOT_CHECKED, "h-muted", texts.get("preflight.not-run"));
            case RUNNING -> setHeadline(Icon.RUNNING, "h-running", texts.get("preflight.running"));
            case FINISHED -> showResultHeadline();
        }
    }

    private void showResultHeadline() {
        if (!model.isResultCurrent()) {
            setHeadline(Icon.STALE, "h-warn", texts.get("preflight.stale"));
            return;
        }
        long blocking = model.unresolvedFindings().stream()
                .filter(finding -> finding.status() == Status.BLOCKING)
                .count();
        long shouldFix = model.unresolvedFindings().size() - blocking;
        if (blocking + shouldFix == 0) {
            long remediated = model.remediatedCheckCount();
            String checkCount = String.valueOf(model.groups().size());
            setHeadline(
                    Icon.OK,
                    "h-done",
                    remediated == 0
                            ? texts.get("preflight.ready", Map.of("count", checkCount))
                            : texts.get(
                                    "preflight.ready.with-fixes",
                                    Map.of("count", String.valueOf(remediated), "all", checkCount)));
        } else {
            String unresolved = texts.get(
                    blocking == 0
                            ? "preflight.open.should"
                            : shouldFix == 0 ? "preflight.open.blocking" : "preflight.open",
                    Map.of("blocking", String.valueOf(blocking), "should", String.valueOf(shouldFix)));
            // Findings are counted per node, while the list below groups nodes with the same result into one row. If
            // the two numbers differ, the headline says so.
            boolean grouped = model.unresolvedFindings().stream()
                            .map(Finding::check)
                            .distinct()
                            .count()
                    < model.unresolvedFindings().size();
            setHeadline(
                    blocking > 0 ? Icon.ERROR : Icon.WARNING,
                    blocking > 0 ? "h-failed" : "h-warn",
                    grouped ? texts.get("preflight.open.counted", Map.of("open", unresolved)) : unresolved);
        }
    }

    private void setHeadline(Icon icon, String style, String text) {
        Label label = Labels.wrapping(text, style);
        HBox.setHgrow(label, Priority.ALWAYS);
        label.setMaxWidth(Double.MAX_VALUE);
        headline.getChildren().setAll(icon.create(style), label, age);
    }
}
