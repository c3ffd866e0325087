// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(HeadlessToolkit.class)
class LazyTooltipIT {
    private final AtomicReference<String> tooltipText = new AtomicReference<>("before");
    private final Label target = new Label("told");
    private final Label other = new Label("other");
    private final FxRobot robot = new FxRobot();
    private Stage stage;

    @BeforeEach
    void show() {
        stage = Fx.get(() -> {
            LazyTooltip.install(target, tooltipText::get);
            Stage newStage = new Stage();
            newStage.setScene(new Scene(new VBox(40, other, target), 300, 200));
            newStage.show();
            return newStage;
        });
        hover(other);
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
        robot.moveTo(Fx.get(() -> label.localToScreen(4, 4)));
    }

    @Test
    void showsCurrentTextOnHover() {
        tooltipText.set("now");
        hover(target);
        Fx.await("the tooltip is shown", () -> visibleTooltips().equals(List.of("now")));
        hover(other);
        Fx.await("the tooltip is hidden", () -> visibleTooltips().isEmpty());
    }

    @Test
    void appearsWhenTextIsSetDuringHover() {
        tooltipText.set("");
        hover(target);
        assertEquals(List.of(), visibleTooltips());
        tooltipText.set("wrong");
        robot.moveTo(Fx.get(() -> target.localToScreen(6, 6)));
        robot.moveTo(Fx.get(() -> target.localToScreen(7, 6)));
        Fx.await("the tooltip is shown", () -> visibleTooltips().equals(List.of("wrong")));
    }

    @Test
    void usesMostRecentlyInstalledText() {
        Fx.run(() -> LazyTooltip.install(target, "last"));
        assertEquals("last", Fx.get(() -> LazyTooltip.textOf(target)).orElseThrow());
        hover(target);
        Fx.await("the tooltip is shown", () -> visibleTooltips().equals(List.of("last")));
    }
}
