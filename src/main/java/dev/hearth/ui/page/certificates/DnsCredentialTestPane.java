// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.i18n.Texts;
import dev.hearth.port.DnsCredentialTester.Result;
import dev.hearth.port.DnsCredentialTester.ServerPropagation;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.control.TestResultPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.certificates.DnsCredentialTestViewModel.Phase;
import dev.hearth.ui.page.certificates.DnsCredentialTestViewModel.State;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/** Runs the DNS credential test and shows its result. Name servers are listed until all of them have the record. */
final class DnsCredentialTestPane extends TestResultPane {

    private final DnsCredentialTestViewModel model;
    private final Texts texts;
    private final ObservableValue<State> displayedState;

    DnsCredentialTestPane(CertificatesViewModel page, Texts texts) {
        super(
                "dns-test",
                Buttons.withHelp(
                        Buttons.of("dns-test-run", "", page::toggleCredentialTest), texts.get("help.dns-test-run")));
        this.model = page.credentialTest();
        this.texts = texts;
        visibleProperty().bind(page.providerProperty().map(provider -> provider != DnsProviderOption.PRIVATE_CA));
        // The label follows the undelayed state, so that it always matches the button's action.
        button().textProperty()
                .bind(model.stateProperty()
                        .map(state -> texts.get(state.phase() == Phase.RUNNING ? "dns-test.stop" : "dns-test.run")));
        displayedState =
                DelayedBusyIndicator.of(model.stateProperty(), state -> state.phase() == Phase.RUNNING, State.notRun());
        displayedState.subscribe(_ -> show());
        page.certificatesProperty().subscribe(this::show);
        page.field(CertificatesViewModel.CREDENTIAL).textProperty().subscribe(this::show);
    }

    private void show() {
        State state = displayedState.getValue();
        boolean running = state.phase() == Phase.RUNNING;
        if (state.phase() == Phase.NOT_RUN) {
            showStatus(Icon.NOT_CHECKED, "h-muted", texts.get("dns-test.not-run"));
        } else if (running) {
            showStatus(
                    Icon.RUNNING,
                    "h-running",
                    texts.get(
                            state.observations().isEmpty() ? "dns-test.creating" : "dns-test.running",
                            Map.of("seconds", state.elapsed().toSeconds())));
            state.observations().forEach(server -> getChildren().add(nameServerRow(server, true)));
        } else if (!model.isResultCurrent()) {
            showStatus(Icon.STALE, "h-warn", texts.get("dns-test.stale"));
        } else if (state.result().isPresent()) {
            showSuccess(state.result().get());
        } else {
            showStatus(Icon.ERROR, "h-failed", texts.get("dns-test.failed"));
            state.observations().forEach(server -> getChildren().add(nameServerRow(server, false)));
            state.problem().ifPresent(problem -> getChildren().add(ProblemView.of(problem, texts)));
        }
    }

    private void showSuccess(Result result) {
        String text = texts.get("dns-test.passed", Map.of("zone", result.zone().name()));
        if (result.leftovers() > 0) {
            text += " " + texts.get("dns-test.leftovers", Map.of("count", result.leftovers()));
        }
        showStatus(Icon.OK, "h-done", text);
        Optional.ofNullable(result.splitHorizon())
                .ifPresent(problem -> getChildren().add(ProblemView.of(problem, texts)));
    }

    private Node nameServerRow(ServerPropagation observation, boolean running) {
        Duration elapsed = observation.visibleAfter();
        String status = elapsed != null
                ? texts.get(
                        "dns-test.after",
                        Map.of("seconds", String.format(Locale.ROOT, "%.1f", elapsed.toMillis() / 1000.0)))
                : texts.get(running ? "dns-test.pending" : "dns-test.not-found");
        return new IconText(
                elapsed != null ? Icon.OK : running ? Icon.PENDING : Icon.ERROR,
                elapsed != null ? "h-done" : running ? "h-waiting" : "h-failed",
                observation.server().name() + " (" + observation.server().address() + "): " + status,
                "h-small",
                "h-muted");
    }
}
