// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ProblemDialogTest {
    private static Problem fault(String code) {
        return Problem.blocking(
                ProblemCode.HEARTH_FAULT,
                Map.of(
                        "fault",
                        code,
                        "found",
                        "IllegalStateException: the table is not there",
                        "path",
                        "/home/robin/.local/state/hearth/faults/fault-" + code + ".txt"));
    }

    @Test
    void aFaultIsShownAndOneGoesOn() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.keys.tabTo("welcome-open-file");
            Ui.run(() -> desk.window().told(fault("7QK2-M0ZD")));
            Ui.run(() -> desk.window().told(fault("0000-0000")));
            assertEquals("problem-go-on", desk.keys.focused());
            assertEquals(
                    List.of(), Ui.get(() -> Accessible.nameless(desk.scene().getRoot())));
            desk.picture("fault");
            desk.keys.tabTo("problem-folder").press(KeyCode.SPACE);
            assertEquals(List.of("/home/robin/.local/state/hearth/faults"), desk.desktop.browsed);
            desk.keys.tabTo("problem-go-on").press(KeyCode.SPACE);
            assertNull(Ui.get(() -> desk.scene().lookup("#problem-dialog")), "one dialog for two faults");
            assertEquals("welcome-open-file", desk.keys.focused());
        }
    }

    @Test
    void whatIsNotSavedSaysWhyAndOnlyThen() {
        FakeWorkbench full = new FakeWorkbench();
        full.storeProblem = Optional.of(Problem.blocking(
                        ProblemCode.STORE_UNWRITABLE,
                        Map.of("path", "/home/robin/.local/share/hearth/clusters/home/draft.yaml"))
                .detail("No space left on device"));
        try (Desk desk = new Desk(full)) {
            desk.keys
                    .tabTo("welcome-new")
                    .press(KeyCode.SPACE)
                    .tabTo("network-subnet")
                    .retype("192.168.7.0/24");
            Ui.await("that it is not saved", () -> desk.scene().lookup("#unsaved") != null);
            // Tab scrolls to what it comes to, by the places that all had at the last layout.
            Screenshots.settle(desk.stage());
            desk.keys.tabTo("unsaved").press(KeyCode.SPACE);
            desk.picture("unsaved");
            desk.keys.tabTo("problem-go-on").press(KeyCode.SPACE);
            assertNull(Ui.get(() -> desk.scene().lookup("#problem-dialog")));
            closing(desk);
            assertEquals(
                    "192.168.7.0/24",
                    full.written.values().iterator().next().network().subnet());
            full.storeProblem = Optional.empty();
            Ui.run(() -> desk.window().session().save());
            assertNull(Ui.get(() -> desk.scene().lookup("#unsaved")));
            assertTrue(Ui.get(() -> desk.window().mayClose(desk.stage(), () -> {})), "all is saved");
        }
    }

    /** Whoever closes the window then is asked; nothing is lost by Escape, and there is another place for it. */
    private static void closing(Desk desk) {
        List<String> closed = new CopyOnWriteArrayList<>();
        assertFalse(Ui.get(() -> desk.window().mayClose(desk.stage(), () -> closed.add("once"))));
        Ui.await("it is asked", () -> desk.scene().lookup("#unsaved-dialog") != null);
        assertEquals("unsaved-again", desk.keys.focused());
        assertEquals(List.of(), Ui.get(() -> Accessible.nameless(desk.scene().getRoot())));
        desk.picture("closing-unsaved");
        desk.keys.press(KeyCode.ESCAPE);
        assertNull(Ui.get(() -> desk.scene().lookup("#unsaved-dialog")));
        assertEquals(List.of(), closed);

        assertFalse(Ui.get(() -> desk.window().mayClose(desk.stage(), () -> closed.add("again"))));
        Ui.await("it is asked again", () -> desk.scene().lookup("#unsaved-dialog") != null);
        desk.desktop.answer = Optional.of(Path.of("/media/robin/stick"));
        desk.keys.tabTo("unsaved-elsewhere").press(KeyCode.SPACE);
        Ui.await("the window closes", () -> closed.equals(List.of("again")));
    }
}
