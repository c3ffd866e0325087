// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.NodeLink;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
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
class PreflightMatrixIT {
    private static final List<String> NODES =
            IntStream.rangeClosed(1, 5).mapToObj(number -> "node" + number).toList();

    @Test
    void fitsFiveNodesInSmallestWindow() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        NODES.forEach(node -> adapters.hosts.trust(host(node)));
        adapters.preflight = spec -> report();
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(() ->
                Screenshots.show(Theme.LIGHT, window.session.view(), AppFixture.SMALL_WIDTH, AppFixture.SMALL_HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft()
                    .withNodes(NODES.stream()
                            .map(node -> UiSamples.node(node, host(node)))
                            .toList()));
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        press(stage, "preflight-run");
        press(stage, "preflight-as-matrix");
        ScrollPane scroll = (ScrollPane) stage.getScene().lookup("#preflight-scroll");
        assertEquals(
                scroll.getViewportBounds().getWidth(),
                Fx.get(() -> scroll.getContent().getLayoutBounds().getWidth()),
                "the matrix needs no horizontal scrolling");
        assertEquals(List.of(), Fx.get(() -> ClippingCheck.findClipped(window.session.view())));
        ButtonBase finding = (ButtonBase) stage.getScene().lookup("#finding-node2-res-disk");
        assertEquals(ContentDisplay.GRAPHIC_ONLY, finding.getContentDisplay());
        assertTrue(
                LazyTooltip.textOf(finding).orElse("").contains("Should fix"), LazyTooltip.textOf(finding)::toString);
        press(stage, "finding-node2-res-disk");
        assertEquals(
                scroll.getViewportBounds().getWidth(),
                Fx.get(() -> scroll.getContent().getLayoutBounds().getWidth()),
                "the matrix needs no horizontal scrolling with an expanded finding");
        Fx.run(stage::close);
    }

    private static String host(String node) {
        return node.replace("node", "192.168.1.1");
    }

    private static void press(Stage stage, String id) {
        Fx.run(() -> ((ButtonBase) stage.getScene().lookup("#" + id)).fire());
        Screenshots.settle(stage);
    }

    private static Report report() {
        List<Finding> findings = new ArrayList<>();
        List<NodeLink> links = new ArrayList<>();
        for (String node : NODES) {
            findings.add(new Finding("old.nodepw", node, Status.OK, "", null));
            findings.add(new Finding(
                    "res.disk",
                    node,
                    Status.SHOULD_FIX,
                    "11 GiB",
                    Problem.warning(
                            ProblemCode.DISK_FULL,
                            Map.of("host", node, "path", "/var/lib", "needed", "20 GiB", "free", "11 GiB"))));
            NODES.stream()
                    .filter(other -> !other.equals(node))
                    .forEach(other -> links.add(new NodeLink(
                            node,
                            other,
                            Optional.of(0.4),
                            Optional.of(0),
                            Optional.of(1500),
                            true,
                            List.of("6443/tcp"),
                            List.of())));
        }
        findings.add(new Finding("ip.vip.free", "", Status.OK, "192.168.1.200", null));
        return new Report(UiSamples.NOW, findings, NetworkScanResult.NONE, links);
    }
}
