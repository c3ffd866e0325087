// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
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
class HostsDialogTest {
    private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

    @Test
    void whoeverLooksAtAPartOfALargeSubnetIsToldSo() {
        FakeWorkbench bench = new FakeWorkbench();
        bench.sweep = (targets, known, done) -> Samples.seen();
        TestWindow window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        ClusterDraft.Network lan = Samples.draft().network();
        Ui.run(() -> {
            window.session.begin(Samples.draft()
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
            window.session.nodes().hosts().open("");
        });
        assertEquals(0, told(stage, "look.part"));
        assertEquals(1, told(stage, "hosts.missing"), "an SSH server that is off is switched on at the machine itself");
        assertEquals(
                "Add nodes",
                Ui.get(() -> ((Labeled) stage.getScene().lookup("#hosts-take")).getText()),
                "none is a number that nobody adds");
        Ui.run(() -> ((ButtonBase) stage.getScene().lookup("#hosts-look")).fire());
        Screenshots.settle(stage);
        assertEquals(1, told(stage, "look.part"));
        assertEquals(1, told(stage, "hosts.missing"), "one may be missing among those that were found");
        // Its caret blinks.
        Ui.run(() -> window.session.view().requestFocus());
        Screenshots.write(stage.getScene(), "nodes-hosts-part", Theme.LIGHT);
        Ui.run(stage::close);
    }

    private static long told(Stage stage, String key) {
        return Ui.get(() -> ((Parent) ((ScrollPane) stage.getScene().lookup("#hosts-list")).getContent())
                .getChildrenUnmodifiable().stream()
                        .filter(row ->
                                row instanceof Label label && label.getText().equals(TEXTS.get(key)))
                        .count());
    }
}
