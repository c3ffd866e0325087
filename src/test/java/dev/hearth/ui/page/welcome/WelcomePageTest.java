// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.welcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.ClusterStore.Saved;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Optional;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class WelcomePageTest {
    @Test
    void whatIsSaidOfClustersStandsInColumns() {
        String longest = "the-cluster-behind-the-shelf-in-the-old-workshop";
        FakeWorkbench bench = new FakeWorkbench();
        bench.listed.addAll(List.of(saved("home", 3), saved("attic", 1), saved(longest, 11)));
        TestWindow window = Ui.get(() -> TestWindow.on(bench));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, window.session.view(), 1024, 700));
        Screenshots.settle(stage);
        List<Double> lefts = Ui.get(() -> stage.getScene().getRoot().lookupAll("#recent .h-state").stream()
                .map(state -> state.localToScene(0, 0).getX())
                .toList());
        assertEquals(3, lefts.size());
        assertEquals(1, lefts.stream().distinct().count(), lefts::toString);
        assertTrue(Ui.get(() -> stage.getScene()
                        .lookup("#open-home .h-strong")
                        .getLayoutBounds()
                        .getWidth()
                <= 240));
        assertEquals(
                List.of(Optional.empty(), Optional.of(longest)),
                Ui.get(() -> List.of(
                        Hint.of(stage.getScene().lookup("#open-home")),
                        Hint.of(stage.getScene().lookup("#open-" + longest)))));
        Ui.run(stage::close);
    }

    private static Saved saved(String name, int nodes) {
        return new Saved(name, Samples.NOW, Optional.empty(), nodes, Optional.empty());
    }
}
