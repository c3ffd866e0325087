// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class FoldedFindingsIT {
    @Test
    void showsConsequenceUnderItsCauseInsteadOfInItsOwnRow() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        adapters.hosts.trust("192.168.1.11", "192.168.1.12", "192.168.1.13");
        Finding cause = finding("old.k3s", ProblemCode.PREFLIGHT_FOREIGN_K3S);
        Finding ports = finding("net.ports", ProblemCode.PREFLIGHT_PORTS).withCause(cause);
        adapters.preflight = spec -> new Report(UiSamples.NOW, List.of(cause, ports));
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
            window.session.wizard().next();
        });
        Screenshots.settle(stage);
        assertEquals(
                1,
                Fx.get(() -> stage.getScene()
                        .getRoot()
                        .lookupAll(".h-finding-detail")
                        .size()));
        assertTrue(Fx.get(() -> stage.getScene().getRoot().lookupAll(".label").stream()
                .anyMatch(node -> node instanceof Label label
                        && String.valueOf(label.getText()).startsWith("Also causes: "))));
        Fx.run(stage::close);
    }

    private static Finding finding(String check, ProblemCode code) {
        return new Finding(
                check,
                "node1",
                Status.BLOCKING,
                "v1.33.1+k3s1",
                Problem.blocking(code, Map.of("node", "node1", "found", "v1.33.1+k3s1", "required", "-")));
    }
}
