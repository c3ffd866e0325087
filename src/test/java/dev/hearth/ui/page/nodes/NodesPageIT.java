// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class NodesPageIT {
    @Test
    void preflightResultsDoNotMoveEditorOrDuplicateCheckCount() {
        Stage stage = show(Screenshots.WIDTH);
        double before = editorLeftEdge(stage);
        runChecks(stage);
        assertEquals(before, editorLeftEdge(stage));
        assertEquals(
                List.of("All nodes are ready: 7 checks, no blocking problems.", "6 checks passed"),
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".label").stream()
                        .map(label -> ((Labeled) label).getText())
                        .filter(text -> text.contains(" checks"))
                        .toList()));
        Fx.run(stage::close);
    }

    @Test
    void showsButtonTextWhileThereIsSpace() {
        Stage stage = show(1024);
        assertEquals(ContentDisplay.LEFT, runButton(stage).getContentDisplay());
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(stage.getScene().getRoot())));
        runChecks(stage);
        assertEquals(ContentDisplay.GRAPHIC_ONLY, runButton(stage).getContentDisplay());
        Fx.run(stage::close);
    }

    private static Stage show(int width) {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        adapters.hosts.trust("192.168.1.11", "192.168.1.12", "192.168.1.13");
        adapters.preflight = spec -> UiSamples.passingReport();
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters));
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), width, 700));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        return stage;
    }

    private static void runChecks(Stage stage) {
        Fx.run(runButton(stage)::fire);
        Screenshots.settle(stage);
    }

    private static ButtonBase runButton(Stage stage) {
        return Fx.get(() -> (ButtonBase) stage.getScene().lookup("#preflight-run"));
    }

    private static double editorLeftEdge(Stage stage) {
        return Fx.get(() ->
                stage.getScene().lookup("#test-connection").localToScene(0, 0).getX());
    }
}
