// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.component.ComponentId;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentCard.Drift;
import dev.hearth.ui.componentgraph.ComponentCard.NodeRow;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ComponentGraphViewIT {
    /** The width that a page has for the graph's panel in the smallest window. */
    private static final int SMALLEST_WIDTH = 768;

    private final ComponentGraphViewModel model = new ComponentGraphViewModel();

    /** Shows the fullest cards: a long state, a drift badge, a long key figure and more nodes than fit. */
    private Stage open() {
        List<NodeRow> nodes = IntStream.rangeClosed(1, 9)
                .mapToObj(number ->
                        new NodeRow("node" + number, number == 9 ? ComponentState.NOT_READY : ComponentState.READY))
                .toList();
        model.show(ComponentPlans.fullPlatform().components().stream()
                .map(info -> new ComponentCard(
                        info,
                        ComponentState.DEGRADED,
                        info.version(),
                        "2/2 SealedSecrets synchronisiert",
                        0,
                        Optional.of(Drift.DRIFTED),
                        info.id().equals(ComponentId.K3S) ? nodes : List.of(),
                        List.of(),
                        List.of(),
                        List.of("etcd alarms"),
                        List.of()))
                .toList());
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new VBox(new ComponentGraphCard(model, Texts.forLocale(Locale.GERMAN), model::pick)),
                SMALLEST_WIDTH,
                320));
        Screenshots.settle(stage);
        return stage;
    }

    @Test
    void fitsGermanTextOfAtLeastTwelvePixelsInSmallestWindow() {
        Stage stage = open();
        Screenshots.takeInBothThemes(stage, "component-graph", theme -> {});
        Fx.run(() -> {
            Parent root = stage.getScene().getRoot();
            assertEquals(List.of(), ClippingCheck.findClipped(root));
            assertEquals(List.of(), AccessibilityCheck.findViolations(root));
            List<Label> labels =
                    root.lookupAll(".label").stream().map(Label.class::cast).toList();
            labels.forEach(label -> assertTrue(label.getFont().getSize() >= 12, label.getText()));
            assertTrue(
                    labels.stream().anyMatch(label -> label.getText().startsWith("node9")),
                    "the NotReady node is listed");

            assertEquals(8, root.lookupAll(".component-edge").size());
            assertEquals("TLS-Zertifikat", ((Label) root.lookup("#edge-cert-manager-traefik .label")).getText());
            for (Node label : root.lookupAll(".component-edge .label")) {
                for (Node card : root.lookupAll(".component-card")) {
                    assertFalse(sceneBounds(label).intersects(sceneBounds(card)), label + " overlaps " + card);
                }
            }
            stage.close();
        });
    }

    @Test
    void arrowKeysMoveSelectionAndTabStop() {
        Stage stage = open();
        KeyboardDriver.pressChordOn(Fx.get(() -> stage.getScene().lookup("#component-k3s")), KeyCode.RIGHT);
        KeyboardDriver.pressChordOn(Fx.get(() -> stage.getScene().lookup("#component-kube-vip")), KeyCode.DOWN);
        assertEquals(
                ComponentId.METALLB, Fx.get(() -> model.selectedIdProperty().getValue()));
        assertEquals(
                List.of("component-metallb"),
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".component-card").stream()
                        .filter(Node::isFocusTraversable)
                        .map(Node::getId)
                        .toList()));
        Fx.run(stage::close);
    }

    private static Bounds sceneBounds(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }
}
