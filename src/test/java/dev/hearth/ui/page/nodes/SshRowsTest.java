// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class SshRowsTest {
    /** There is no field for a password of which the plan says that nobody asks for it. */
    @Test
    void aMachineWhoseSudoAsksAfterAllLeadsToTheChoiceThatSaysItDoesNot() {
        FakeWorkbench bench = new FakeWorkbench();
        List.of("192.168.1.11", "192.168.1.12", "192.168.1.13").forEach(host -> {
            bench.hosts.pinned.add(host);
            bench.hosts.problems.put(
                    host,
                    Problem.blocking(
                            ProblemCode.SUDO_PASSWORD_MISSING,
                            Map.of("host", host, "user", "admin", "code", "unasked")));
        });
        TestWindow window = Ui.get(() -> TestWindow.on(bench).in(Theme.LIGHT));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Ui.run(() -> {
            window.session.begin(Samples.draft());
            window.session.wizard().next();
            window.session.nodes().test();
        });
        assertEquals("ssh-login-key", focusedAt(window, stage, Field.of("ssh.login")));
        assertEquals("ssh-sudo-none", focusedAt(window, stage, told(window)));
        Node choice = stage.getScene().getFocusOwner();
        Node page = stage.getScene().lookup(".h-page");
        assertTrue(
                Ui.get(() -> page.localToScene(page.getLayoutBounds())
                        .contains(choice.localToScene(choice.getLayoutBounds()))),
                "it is scrolled to");
        Screenshots.write(stage.getScene(), "nodes-sudo-asks", Theme.LIGHT);

        Ui.run(() -> {
            window.session.nodes().useOwn(true);
            window.session.nodes().field("nodes.ssh.sudo").textProperty().set("none");
            window.session.nodes().test();
        });
        assertEquals("nodes-ssh-sudo-none", focusedAt(window, stage, told(window)));
        Ui.run(stage::close);
    }

    private static Field told(TestWindow window) {
        return Ui.get(
                () -> window.session.draft().toldProperty().get().getLast().field());
    }

    private static String focusedAt(TestWindow window, Stage stage, Field field) {
        Ui.run(() -> window.session.view().focus(field));
        return Ui.get(() -> stage.getScene().getFocusOwner().getId());
    }
}
