// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Ui;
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
class HintTest {
    private final AtomicReference<String> said = new AtomicReference<>("before");
    private final Label told = new Label("told");
    private final Label other = new Label("other");
    private Stage stage;

    @BeforeEach
    void show() {
        stage = Ui.get(() -> {
            Hint.on(told, said::get);
            Stage shown = new Stage();
            shown.setScene(new Scene(new VBox(40, other, told), 300, 200));
            shown.show();
            new Robot().mouseMove(other.localToScreen(2, 2));
            return shown;
        });
    }

    @AfterEach
    void close() {
        Ui.run(stage::close);
    }

    private static List<String> seen() {
        return Ui.get(() -> Window.getWindows().stream()
                .filter(Tooltip.class::isInstance)
                .map(window -> ((Tooltip) window).getText())
                .toList());
    }

    private void point(Label at) {
        Ui.run(() -> {
            Point2D place = at.localToScreen(4, 4);
            new Robot().mouseMove(place);
        });
    }

    @Test
    void itSaysWhatHoldsWhenSomebodyPointsAtIt() {
        said.set("now");
        point(told);
        Ui.await("the hint", () -> seen().equals(List.of("now")));
        point(other);
        Ui.await("nothing", () -> seen().isEmpty());
    }

    @Test
    void whatHasNothingToSayBeginsToWhileSomebodyPointsAtIt() {
        said.set("");
        point(told);
        assertEquals(List.of(), seen());
        said.set("wrong");
        Ui.run(() -> new Robot().mouseMove(told.localToScreen(6, 6)));
        Ui.run(() -> new Robot().mouseMove(told.localToScreen(7, 6)));
        Ui.await("the hint", () -> seen().equals(List.of("wrong")));
    }

    @Test
    void theLastWordCounts() {
        Ui.run(() -> Hint.on(told, "last"));
        assertEquals("last", Ui.get(() -> Hint.of(told)).orElseThrow());
        point(told);
        Ui.await("the hint", () -> seen().equals(List.of("last")));
    }
}
