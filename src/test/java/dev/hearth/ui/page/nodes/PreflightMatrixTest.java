// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Link;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ScrollPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PreflightMatrixTest {
    private static final List<String> NODES =
            IntStream.rangeClosed(1, 5).mapToObj(number -> "node" + number).toList();

    @Test
    void fiveNodesFitIntoTheSmallestWindow() {
        FakeWorkbench bench = new FakeWorkbench();
        NODES.forEach(node -> bench.hosts.pinned.add(host(node)));
        bench.preflight = spec -> report();
        TestWindow window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        Stage stage =
                Ui.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT));
        Ui.run(() -> {
            window.session.begin(Samples.draft()
                    .withNodes(NODES.stream()
                            .map(node -> Samples.node(node, host(node)))
                            .toList()));
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        press(stage, "preflight-run");
        press(stage, "preflight-as-matrix");
        ScrollPane around = (ScrollPane) stage.getScene().lookup("#preflight-scroll");
        assertEquals(
                around.getViewportBounds().getWidth(),
                Ui.get(() -> around.getContent().getLayoutBounds().getWidth()),
                "nothing is beside it");
        assertEquals(List.of(), Ui.get(() -> Clipped.in(window.session.view())));
        ButtonBase finding = (ButtonBase) stage.getScene().lookup("#finding-node2-res-disk");
        assertEquals(ContentDisplay.GRAPHIC_ONLY, finding.getContentDisplay());
        assertTrue(Hint.of(finding).orElse("").contains("Should fix"), Hint.of(finding)::toString);
        press(stage, "finding-node2-res-disk");
        assertEquals(
                around.getViewportBounds().getWidth(),
                Ui.get(() -> around.getContent().getLayoutBounds().getWidth()),
                "nor when one is unfolded");
        Ui.run(stage::close);
    }

    private static String host(String node) {
        return node.replace("node", "192.168.1.1");
    }

    private static void press(Stage stage, String id) {
        Ui.run(() -> ((ButtonBase) stage.getScene().lookup("#" + id)).fire());
        Screenshots.settle(stage);
    }

    private static Report report() {
        List<Finding> all = new ArrayList<>();
        List<Link> links = new ArrayList<>();
        for (String node : NODES) {
            all.add(new Finding("old.nodepw", node, Status.OK, "", null));
            all.add(new Finding(
                    "res.disk",
                    node,
                    Status.SHOULD_FIX,
                    "11 GiB",
                    Problem.warning(
                            ProblemCode.DISK_FULL,
                            Map.of("host", node, "path", "/var/lib", "needed", "20 GiB", "free", "11 GiB"))));
            NODES.stream()
                    .filter(other -> !other.equals(node))
                    .forEach(other -> links.add(new Link(
                            node,
                            other,
                            Optional.of(0.4),
                            Optional.of(0),
                            Optional.of(1500),
                            true,
                            List.of("6443/tcp"),
                            List.of())));
        }
        all.add(new Finding("ip.vip.free", "", Status.OK, "192.168.1.200", null));
        return new Report(Samples.NOW, all, Occupancy.NONE, links);
    }
}
