// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.Lan;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.StackPane;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A canvas keeps its content, so the map must repaint itself when the theme or the screen changes. */
@ExtendWith(HeadlessToolkit.class)
class SubnetMapThemeIT {
    @Test
    void repaintsWhenThemeChanges() {
        SubnetMap map = new SubnetMap(new StubSubnetMapLabels());
        Stage stage = Fx.get(() -> {
            map.show(
                    Optional.of(AddressClaims.of(
                            new Lan(Cidr.of("192.168.5.0/24"), null, List.of(), null, null, new TreeMap<>()))),
                    Set.of(),
                    Set.of());
            Stage newStage = new Stage();
            newStage.setScene(new Scene(new StackPane(map), 480, 480));
            Theme.LIGHT.applyTo(newStage.getScene());
            newStage.show();
            return newStage;
        });
        Color light = freeCellColour(stage, Theme.LIGHT);
        assertNotEquals(light, freeCellColour(stage, Theme.DARK));
        assertEquals(light, freeCellColour(stage, Theme.LIGHT));
        assertTrue(
                Fx.get(() -> {
                    stage.getScene().getRoot().layout();
                    stage.getScene().getRoot().getStyleClass().add("hearth-dark");
                    stage.getScene().getRoot().applyCss();
                    return map.isNeedsLayout();
                }),
                "colours that come after the layout are drawn too");
        Fx.run(stage::close);
    }

    @Test
    void matchesCanvasResolutionToRenderScale() {
        SubnetMap map = new SubnetMap(new StubSubnetMapLabels());
        Stage stage = Fx.get(() -> {
            map.show(
                    Optional.of(AddressClaims.of(
                            new Lan(Cidr.of("192.168.5.0/24"), null, List.of(), null, null, new TreeMap<>()))),
                    Set.of(),
                    Set.of());
            return Screenshots.show(Theme.LIGHT, new StackPane(map), 480, 480);
        });
        for (double renderScale : new double[] {1, 1.5, 2, 1}) {
            Fx.run(() -> stage.setRenderScaleX(renderScale));
            Screenshots.settle(stage);
            assertEquals(
                    480 * renderScale,
                    Fx.get(() -> map.lookupAll("*").stream()
                            .filter(Canvas.class::isInstance)
                            .mapToDouble(canvas -> canvas.getLayoutBounds().getWidth())
                            .max()
                            .orElse(0)));
        }
        Fx.run(stage::close);
    }

    /** Applies the theme and returns the colour of an unclaimed cell. */
    private static Color freeCellColour(Stage stage, Theme theme) {
        Fx.run(() -> theme.applyTo(stage.getScene()));
        Screenshots.settle(stage);
        return Fx.get(() -> stage.getScene().snapshot(null).getPixelReader().getColor(250, 250));
    }
}
