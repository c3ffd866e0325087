// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import java.util.Locale;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class HostPickerDialogIT {
    private static final Texts TEXTS = Texts.forLocale(Locale.ENGLISH);

    @Test
    void reportsPartialScanOfLargeSubnet() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        adapters.networkScanner = (targets, known, done) -> UiSamples.occupancy();
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        ClusterDraft.Network lan = UiSamples.draft().network();
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft()
                    .withNetwork(new ClusterDraft.Network(
                            "192.168.0.0/16",
                            lan.gateway(),
                            lan.dns(),
                            lan.dhcp(),
                            lan.vip(),
                            lan.pool(),
                            lan.traefik(),
                            lan.apiName())));
            window.session.wizard().next();
            window.session.nodes().hostPicker().open("");
        });
        assertEquals(0, countLabels(stage, "scan.partial"));
        assertEquals(1, countLabels(stage, "hosts.missing"), "the hint about enabling SSH on the machine is shown");
        assertEquals(
                "Add nodes",
                Fx.get(() -> ((Labeled) stage.getScene().lookup("#hosts-add")).getText()),
                "the button shows no count while nothing is selected");
        Fx.run(() -> ((ButtonBase) stage.getScene().lookup("#hosts-scan")).fire());
        Screenshots.settle(stage);
        assertEquals(1, countLabels(stage, "scan.partial"));
        assertEquals(
                1, countLabels(stage, "hosts.missing"), "the hint stays, because the scan may have missed a machine");
        // Move the focus out of the text area, because its caret blinks.
        Fx.run(() -> window.session.view().requestFocus());
        Screenshots.write(stage.getScene(), "nodes-hosts-part", Theme.LIGHT);
        Fx.run(stage::close);
    }

    private static long countLabels(Stage stage, String key) {
        return Fx.get(() -> ((Parent) ((ScrollPane) stage.getScene().lookup("#hosts-list")).getContent())
                .getChildrenUnmodifiable().stream()
                        .filter(row ->
                                row instanceof Label label && label.getText().equals(TEXTS.get(key)))
                        .count());
    }
}
