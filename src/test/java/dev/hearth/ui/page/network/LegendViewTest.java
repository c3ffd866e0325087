// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class LegendViewTest {
    /** In a subnet larger than a /24 an address needs two of its numbers. */
    @Test
    void everyNodeIsToldInALargeSubnetToo() {
        TestWindow window = Ui.get(() -> TestWindow.on(new FakeWorkbench()));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Ui.run(() -> window.session.begin(Samples.draft()
                .withNetwork(new ClusterDraft.Network(
                        "192.168.0.0/22",
                        "192.168.0.1",
                        "192.168.0.1",
                        "",
                        "192.168.1.200",
                        "192.168.1.201-220",
                        "",
                        ""))
                .withNodes(List.of(
                        Samples.node("node1", "192.168.1.111"),
                        Samples.node("node2", "192.168.1.113"),
                        Samples.node("node3", "192.168.1.115")))));
        Screenshots.settle(stage);
        assertEquals(List.of(), Ui.get(() -> Clipped.in(window.session.view())));
        Ui.run(stage::close);
    }
}
