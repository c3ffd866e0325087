// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.i18n.Texts;
import dev.hearth.port.DnsCredentialTester.Result;
import dev.hearth.port.DnsCredentialTester.ServerPropagation;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.certificates.DnsCredentialTestViewModel.Phase;
import dev.hearth.ui.page.certificates.DnsCredentialTestViewModel.State;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Runs the DNS credential test and shows its result and the propagation status of each name server. */
final class DnsCredentialTestCard extends VBox {
    private final DnsCredentialTestViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Button runButton;
    private final ObservableValue<State> displayedState;
    private final Label age = Labels.singleLine("", "h-muted", "h-small");
    private final VBox result = new VBox(8);

    DnsCredentialTestCard(CertificatesViewModel page, Texts texts, InstantSource clock) {
        this.model = page.credentialTest();
        this.texts = texts;
        this.clock = clock;
        runButton = Buttons.of("dns-test-run", Icon.RUN, texts.get("dns-test.run"), page::toggleCredentialTest);
        Buttons.withHelp(runButton, texts.get("help.dns-test-run"));
        age.setId("dns-test-age");
        age.setMinWidth(USE_PREF_SIZE);
        result.setId("dns-test-result");
        getChildren()
                .add(new Card(Icon.VERIFYING, texts.get("dns-test.title"), result).withHeaderControls(age, runButton));
        visibleProperty().bind(page.providerProperty().map(provider -> provider != DnsProviderOption.PRIVATE_CA));
        managedProperty().bind(visibleProperty());
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.RUNNING, State.notRun());
        displayedState.addListener((observable, oldValue, newValue) -> show());
        model.stateProperty().subscribe(this::updateButton);
        page.certificatesProperty().addListener((observable, oldValue, newValue) -> show());
        page.field(CertificatesViewModel.CREDENTIAL)
                .textProperty()
                .addListener((observable, oldValue, newValue) -> show());
        show();
    }

    void focusFirst() {
        runButton.requestFocus();
    }

    /** Updates the displayed age of the result. */
    void updateAge() {
        age.setText(displayedState
                .getValue()
                .finishedAt()
                .map(at -> texts.get("dns-test.age", Map.of("age", RelativeTime.format(at, clock.instant(), texts))))
                .orElse(""));
    }

    /**
     * Updates the button immediately, without the busy indicator's delay, so that its label always matches its action.
     */
    private void updateButton(State state) {
        boolean running = state.phase() == Phase.RUNNING;
        runButton.setText(texts.get(
                running ? "dns-test.stop" : state.phase() == Phase.NOT_RUN ? "dns-test.run" : "dns-test.again"));
        runButton.setGraphic(
                (running ? Icon.CANCELLED : state.phase() == Phase.NOT_RUN ? Icon.RUN : Icon.RETRY).create());
    }

    private void show() {
        State state = displayedState.getValue();
        boolean running = state.phase() == Phase.RUNNING;
        result.getChildren().clear();
        switch (state.phase()) {
            case NOT_RUN -> addStatus(Icon.NOT_CHECKED, "h-muted", texts.get("dns-test.not-run"));
            case RUNNING ->
                addStatus(
                        Icon.RUNNING,
                        "h-running",
                        texts.get(
                                state.observations().isEmpty() ? "dns-test.creating" : "dns-test.running",
                                Map.of("seconds", String.valueOf(state.elapsed().toSeconds()))));
            case PROPAGATED ->
                addStatus(
                        model.isResultCurrent() ? Icon.OK : Icon.STALE,
                        model.isResultCurrent() ? "h-done" : "h-warn",
                        texts.get(model.isResultCurrent() ? "dns-test.passed" : "dns-test.stale"));
            case FAILED ->
                addStatus(
                        model.isResultCurrent() ? Icon.ERROR : Icon.STALE,
                        model.isResultCurrent() ? "h-failed" : "h-warn",
                        texts.get(model.isResultCurrent() ? "dns-test.failed" : "dns-test.stale"));
        }
        state.observations().forEach(observation -> result.getChildren().add(nameServerRow(observation, running)));
        state.result().ifPresent(this::addResultDetails);
        state.problem().ifPresent(problem -> result.getChildren().add(new ProblemRow(problem, texts)));

        updateAge();
    }

    private void addResultDetails(Result testResult) {
        result.getChildren()
                .add(Labels.wrapping(
                        texts.get(
                                "dns-test.zone",
                                Map.of("zone", testResult.zone().name())),
                        "h-small",
                        "h-muted"));
        if (testResult.leftovers() > 0) {
            result.getChildren()
                    .add(Labels.wrapping(
                            texts.get("dns-test.leftovers", Map.of("count", String.valueOf(testResult.leftovers()))),
                            "h-small",
                            "h-muted"));
        }
        Optional.ofNullable(testResult.splitHorizon())
                .ifPresent(problem -> result.getChildren().add(new ProblemRow(problem, texts)));
    }

    private void addStatus(Icon icon, String style, String text) {
        result.getChildren().add(new IconText(icon, style, text, style));
    }

    private Node nameServerRow(ServerPropagation observation, boolean running) {
        Duration elapsed = observation.visibleAfter();
        String statusText = elapsed != null
                ? texts.get(
                        "dns-test.after",
                        Map.of("seconds", String.format(Locale.ROOT, "%.1f", elapsed.toMillis() / 1000.0)))
                : texts.get(running ? "dns-test.pending" : "dns-test.not-found");
        String style = elapsed != null ? "h-done" : running ? "h-waiting" : "h-failed";
        HBox row = new HBox(
                10,
                (elapsed != null ? Icon.OK : running ? Icon.PENDING : Icon.ERROR).create(style),
                Labels.singleLine(observation.server().name(), "h-mono", "h-small"),
                Labels.singleLine(observation.server().address().toString(), "h-mono", "h-small", "h-muted"),
                Labels.spacer(),
                Labels.singleLine(statusText, "h-small", style));
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
