// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class LazyTooltipIT {
    private final AtomicReference<String> tooltipText = new AtomicReference<>("before");
    private final Label target = new Label("told");
    private final Label other = new Label("other");
    private Stage stage;

    @BeforeEach
    void show() {
        stage = Fx.get(() -> {
            LazyTooltip.install(target, tooltipText::get);
            Stage newStage = new Stage();
            newStage.setScene(new Scene(new VBox(40, other, target), 300, 200));
            newStage.show();
            new Robot().mouseMove(other.localToScreen(2, 2));
            return newStage;
        });
    }

    @AfterEach
    void close() {
        Fx.run(stage::close);
    }

    private static List<String> visibleTooltips() {
        return Fx.get(() -> Window.getWindows().stream()
                .filter(Tooltip.class::isInstance)
                .map(window -> ((Tooltip) window).getText())
                .toList());
    }

    private void hover(Label label) {
        Fx.run(() -> {
            Point2D position = label.localToScreen(4, 4);
            new Robot().mouseMove(position);
        });
    }

    @Test
    void showsCurrentTextOnHover() {
        tooltipText.set("now");
        hover(target);
        Fx.await("the hint", () -> visibleTooltips().equals(List.of("now")));
        hover(other);
        Fx.await("nothing", () -> visibleTooltips().isEmpty());
    }

    @Test
    void appearsWhenTextIsSetDuringHover() {
        tooltipText.set("");
        hover(target);
        assertEquals(List.of(), visibleTooltips());
        tooltipText.set("wrong");
        Fx.run(() -> new Robot().mouseMove(target.localToScreen(6, 6)));
        Fx.run(() -> new Robot().mouseMove(target.localToScreen(7, 6)));
        Fx.await("the hint", () -> visibleTooltips().equals(List.of("wrong")));
    }

    @Test
    void usesMostRecentlyInstalledText() {
        Fx.run(() -> LazyTooltip.install(target, "last"));
        assertEquals("last", Fx.get(() -> LazyTooltip.textOf(target)).orElseThrow());
        hover(target);
        Fx.await("the hint", () -> visibleTooltips().equals(List.of("last")));
    }
}
