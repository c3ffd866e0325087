// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class SshSettingsFormIT {
    /** There is no password field to focus while the plan specifies passwordless sudo. */
    @Test
    void focusesSudoChoiceWhenPasswordlessSudoNeedsPassword() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        List.of("192.168.1.11", "192.168.1.12", "192.168.1.13").forEach(host -> {
            adapters.hosts.trust(host);
            adapters.hosts.problems.put(
                    host,
                    Problem.blocking(
                            ProblemCode.SUDO_PASSWORD_MISSING,
                            Map.of("host", host, "user", "admin", "code", "unasked")));
        });
        SessionFixture window = Fx.get(() -> SessionFixture.create(adapters).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
            window.session.nodes().testConnection();
        });
        assertEquals("ssh-login-key", focusedAt(window, stage, FieldPath.of("ssh.login")));
        assertEquals("ssh-sudo-none", focusedAt(window, stage, lastProblemField(window)));
        Node choice = stage.getScene().getFocusOwner();
        Node page = stage.getScene().lookup(".h-page");
        assertTrue(
                Fx.get(() -> page.localToScene(page.getLayoutBounds())
                        .contains(choice.localToScene(choice.getLayoutBounds()))),
                "the focused choice is scrolled into view");
        Screenshots.write(stage.getScene(), "nodes-sudo-asks", Theme.LIGHT);

        Fx.run(() -> {
            window.session.nodes().setOverriding(true);
            window.session.nodes().field("nodes.ssh.sudo").textProperty().set("none");
            window.session.nodes().testConnection();
        });
        assertEquals("nodes-ssh-sudo-none", focusedAt(window, stage, lastProblemField(window)));
        Fx.run(stage::close);
    }

    private static FieldPath lastProblemField(SessionFixture window) {
        return Fx.get(() -> window.session
                .draft()
                .reportedProblemsProperty()
                .get()
                .getLast()
                .field());
    }

    private static String focusedAt(SessionFixture window, Stage stage, FieldPath field) {
        Fx.run(() -> window.session.view().focus(field));
        return Fx.get(() -> stage.getScene().getFocusOwner().getId());
    }
}
