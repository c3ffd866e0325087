// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;

/** The button that scans the network, and the age of the last scan. */
final class NetworkScanControls {
    private final NetworkScanViewModel model;
    private final Texts texts;
    private final InstantSource clock;
    private final Button scanButton;
    private final ObservableValue<NetworkScanViewModel.State> displayedState;
    private final Label status = Labels.wrapping("", "h-small", "h-muted");

    NetworkScanControls(NetworkScanViewModel model, Texts texts, InstantSource clock) {
        this.model = model;
        this.texts = texts;
        this.clock = clock;
        scanButton = Buttons.of("scan", Icon.SEARCH, texts.get("scan.start"), model::toggleScan);
        Buttons.withHelp(scanButton, texts.get("help.scan"));
        status.setId("scan-status");
        scanButton.disableProperty().bind(model.canScan().map(possible -> !possible));
        displayedState = DelayedBusyIndicator.of(
                model.stateProperty(), NetworkScanViewModel.State::isScanning, NetworkScanViewModel.State.NEVER);
        displayedState.addListener((observable, oldValue, newValue) -> updateStatus());
        model.stateProperty().subscribe(this::updateButton);
        model.occupancy().addListener((observable, oldValue, newValue) -> updateStatus());
        updateStatus();
    }

    Button button() {
        return scanButton;
    }

    Label status() {
        return status;
    }

    /**
     * Updates the button immediately, without the busy indicator's delay, so that its label always matches its action.
     */
    private void updateButton(NetworkScanViewModel.State state) {
        scanButton.setText(
                texts.get(state.isScanning() ? "scan.stop" : state.lastScan().isEmpty() ? "scan.start" : "scan.again"));
        scanButton.setGraphic((state.isScanning() ? Icon.CANCELLED : Icon.SEARCH).create());
    }

    private String lastScanText(Instant at, String count) {
        if (model.isScanInconclusive()) {
            return texts.get("scan.inconclusive");
        }
        String text = texts.get(
                "scan.finished", Map.of("age", RelativeTime.format(at, clock.instant(), texts), "count", count));
        return model.isPartialScan() ? text + " " + texts.get("scan.partial") : text;
    }

    /** Updates the status text, including the age. */
    void updateStatus() {
        NetworkScanViewModel.State state = displayedState.getValue();
        String count = String.valueOf(model.occupancy().getValue().devices().size());
        status.setText(
                state.isScanning()
                        ? texts.get(
                                state.done() < state.total() ? "scan.running" : "scan.identifying",
                                Map.of("done", state.done(), "of", state.total()))
                        : state.lastScan()
                                .map(at -> lastScanText(at, count))
                                .orElse(
                                        count.equals("0")
                                                ? texts.get("scan.never")
                                                : texts.get("scan.nodes", Map.of("count", count))));
    }
}
