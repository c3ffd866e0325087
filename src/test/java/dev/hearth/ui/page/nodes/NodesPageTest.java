// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class NodesPageTest {
    @Test
    void whatIsFoundMovesNothingBesideItAndIsCountedOnce() {
        Stage stage = show(Screenshots.WIDTH);
        double before = leftOfTheEditor(stage);
        check(stage);
        assertEquals(before, leftOfTheEditor(stage));
        assertEquals(
                List.of("All nodes are ready: 7 checks, nothing in the way.", "6 checks are fine"),
                Ui.get(() -> stage.getScene().getRoot().lookupAll(".label").stream()
                        .map(label -> ((Labeled) label).getText())
                        .filter(text -> text.contains(" checks"))
                        .toList()));
        Ui.run(stage::close);
    }

    @Test
    void theButtonHasItsWordAsLongAsNothingElseNeedsTheRoom() {
        Stage stage = show(1024);
        assertEquals(ContentDisplay.LEFT, button(stage).getContentDisplay());
        assertEquals(List.of(), Ui.get(() -> Clipped.in(stage.getScene().getRoot())));
        check(stage);
        assertEquals(ContentDisplay.GRAPHIC_ONLY, button(stage).getContentDisplay());
        Ui.run(stage::close);
    }

    private static Stage show(int width) {
        FakeWorkbench bench = new FakeWorkbench();
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13"));
        bench.preflight = spec -> Samples.fine();
        TestWindow window = Ui.get(() -> TestWindow.on(bench));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), width, 700));
        Ui.run(() -> {
            window.session.begin(Samples.draft());
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        return stage;
    }

    private static void check(Stage stage) {
        Ui.run(button(stage)::fire);
        Screenshots.settle(stage);
    }

    private static ButtonBase button(Stage stage) {
        return Ui.get(() -> (ButtonBase) stage.getScene().lookup("#preflight-run"));
    }

    private static double leftOfTheEditor(Stage stage) {
        return Ui.get(() ->
                stage.getScene().lookup("#test-connection").localToScene(0, 0).getX());
    }
}
