// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.Remediation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class RemediationOfferRowsIT {
    private static final String LINE = "ip addr del 192.168.1.200/32 dev eth0";

    @Test
    void togglesRemediationInEveryPlaceItAppears() {
        SessionFixture window =
                Fx.get(() -> SessionFixture.create(createAdapters()).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        assertEquals(
                LINE, Fx.get(() -> ((Label) stage.getScene().lookup("#fix-old-vip-node2-old-vip-lines")).getText()));
        assertEquals(
                PageId.NODES,
                Fx.get(() -> window.session.wizard().currentProperty().get()));
        assertTrue(isBlocked(window));

        fire(stage, "fix-ip-vip-free-node2-old-vip");
        fire(stage, "fix-net-fw-node2-net-fw");
        Screenshots.settle(stage);
        Fx.run(() -> window.session.view().requestFocus());
        assertEquals(
                3,
                Fx.get(() -> ((Label) stage.getScene().lookup("#fix-net-fw-node2-net-fw-lines"))
                        .getText()
                        .lines()
                        .count()));
        Screenshots.takeInBothThemes(stage, "nodes-fix", window.session.view()::show);
        fire(stage, "fix-net-fw-node2-net-fw-more");
        Screenshots.settle(stage);
        Fx.run(() -> ((ScrollPane) stage.getScene().lookup("#preflight-scroll")).setVvalue(1));
        Screenshots.takeInBothThemes(stage, "nodes-fix-rules", window.session.view()::show);
        assertEquals(
                5,
                Fx.get(() -> ((Label) stage.getScene().lookup("#fix-net-fw-node2-net-fw-lines"))
                        .getText()
                        .lines()
                        .count()));
        assertEquals(Set.of("node2/old.vip", "node2/net.fw"), selectedRemediations(window));
        assertTrue(
                Fx.get(() -> ((ButtonBase) stage.getScene().lookup("#fix-old-vip-node2-old-vip"))
                        .getText()
                        .startsWith("Undo")),
                "both buttons for this remediation show it as selected");
        assertTrue(!isBlocked(window), "nothing else blocks the build");
        assertEquals(List.of(), Fx.get(() -> AccessibilityCheck.findViolations(window.session.view())));
        assertEquals(
                List.of("node2: Hearth will fix it", "Cluster: Hearth will fix it", "node2: Hearth will fix it"),
                chips(stage));
        assertEquals(
                0, countFixInstructions(stage), "no manual instructions are shown for findings that Hearth will fix");

        fire(stage, "fix-old-vip-node2-old-vip");
        assertEquals(Set.of("node2/net.fw"), selectedRemediations(window));
        assertTrue(isBlocked(window));
        assertEquals(List.of("node2: Must fix", "Cluster: Must fix", "node2: Hearth will fix it"), chips(stage));
        assertEquals(2, countFixInstructions(stage));
        verifyMatrixView(window, stage);
        Fx.run(stage::close);
    }

    /** The matrix shows the same texts and buttons, below the row of the selected finding. */
    private static void verifyMatrixView(SessionFixture window, Stage stage) {
        fire(stage, "preflight-as-matrix");
        assertEquals("Must fix", buttonText(stage, "finding-node2-old-vip"));
        assertEquals("Hearth will fix it", buttonText(stage, "finding-node2-net-fw"));
        fire(stage, "finding-node2-net-fw");
        assertTrue(
                Fx.get(() -> ((ScrollPane) stage.getScene().lookup("#preflight-scroll")).getVvalue() > 0),
                "the expanded finding is scrolled into view");
        fire(stage, "finding-node2-old-vip");
        Screenshots.takeInBothThemes(stage, "nodes-matrix-finding", window.session.view()::show);
        assertEquals(
                null,
                Fx.get(() -> stage.getScene().lookup("#accept-node2-net-fw")),
                "only one finding is expanded at a time");
        assertEquals(List.of(), Fx.get(() -> AccessibilityCheck.findViolations(window.session.view())));
        fire(stage, "fix-old-vip-node2-old-vip");
        assertEquals("Hearth will fix it", buttonText(stage, "finding-node2-old-vip"));
        assertEquals("Hearth will fix it", buttonText(stage, "finding-cluster-ip-vip-free"));
        assertTrue(!isBlocked(window));
        fire(stage, "finding-node2-old-vip");
        assertEquals(
                null,
                Fx.get(() -> stage.getScene().lookup("#preflight-matrix-detail")),
                "pressing the finding again collapses it");
    }

    private static String buttonText(Stage stage, String id) {
        return Fx.get(() -> ((ButtonBase) stage.getScene().lookup("#" + id)).getText());
    }

    /** Returns the chips of the nodes that have findings. */
    private static List<String> chips(Stage stage) {
        return Fx.get(() -> stage.getScene().getRoot().lookupAll("#preflight-groups .h-chip").stream()
                .map(chip -> ((Label) chip).getText())
                .filter(text -> !text.contains("node1"))
                .toList());
    }

    private static long countFixInstructions(Stage stage) {
        return Fx.get(() -> stage.getScene().getRoot().lookupAll("#preflight-groups .h-fix").stream()
                .filter(Node::isVisible)
                .count());
    }

    private static InstrumentedAdapters createAdapters() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        adapters.hosts.trust("192.168.1.11", "192.168.1.12", "192.168.1.13");
        List<RemediationOffer> offers = List.of(new RemediationOffer(Remediation.OLD_VIP, "node2", List.of(LINE)));
        List<Finding> findings = new ArrayList<>();
        for (String node : List.of("node1", "node2", "node3")) {
            findings.add(new Finding("ssh", node, Status.OK, "", null));
            findings.add(
                    node.equals("node2")
                            ? new Finding(
                                            "old.vip",
                                            node,
                                            Status.BLOCKING,
                                            "192.168.1.200",
                                            Problem.blocking(
                                                    ProblemCode.PREFLIGHT_OLD_VIP,
                                                    Map.of("node", node, "found", "192.168.1.200", "required", "-")))
                                    .withOffers(offers)
                            : new Finding("old.vip", node, Status.OK, "-", null));
        }
        findings.add(new Finding(
                        "net.fw",
                        "node2",
                        Status.SHOULD_FIX,
                        "ufw",
                        Problem.warning(
                                ProblemCode.PREFLIGHT_FIREWALL,
                                Map.of("node", "node2", "found", "ufw", "required", "8472/udp")))
                .withOffers(List.of(new RemediationOffer(
                        Remediation.FIREWALL,
                        "node2",
                        List.of(
                                "ufw prepend allow from 10.42.0.0/16 comment Hearth",
                                "ufw prepend allow from 10.43.0.0/16 comment Hearth",
                                "ufw prepend allow from 192.168.1.0/24 to any port 6443 proto tcp comment Hearth",
                                "ufw prepend allow from 192.168.1.11 to any port 2379:2380 proto tcp comment Hearth",
                                "ufw prepend allow from 192.168.1.11 to any port 8472 proto udp comment Hearth")))));
        findings.add(new Finding(
                        "ip.vip.free",
                        "",
                        Status.BLOCKING,
                        "192.168.1.200 dc:a6:32:00:05:0c",
                        Problem.blocking(
                                ProblemCode.PREFLIGHT_VIP_TAKEN,
                                Map.of("node", "", "found", "192.168.1.200 dc:a6:32:00:05:0c", "required", "-")))
                .withOffers(offers));
        adapters.preflight = spec -> new Report(UiSamples.NOW, findings);
        return adapters;
    }

    private static boolean isBlocked(SessionFixture window) {
        return Fx.get(() -> !window.session
                .wizard()
                .page(PageId.NODES)
                .problems()
                .getValue()
                .isEmpty());
    }

    private static Set<String> selectedRemediations(SessionFixture window) {
        return Fx.get(() -> window.session.draft().get().decisions().remediations());
    }

    private static void fire(Stage stage, String id) {
        Fx.run(() -> ((ButtonBase) stage.getScene().lookup("#" + id)).fire());
    }
}
