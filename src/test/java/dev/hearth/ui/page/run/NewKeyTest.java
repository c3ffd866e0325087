// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Event;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.AtOnce;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A run comes to a machine that was replaced. */
@ExtendWith(HeadlessToolkit.class)
class NewKeyTest {
    private final Story story = new Story(3);

    @Test
    void whoSaysThatItWasReplacedGoesOnFromTheFailure() {
        story.hosts.pinned.addAll(Set.of("192.168.5.11", "192.168.5.12", "192.168.5.13"));
        story.hosts.changed.add("192.168.5.12");
        Stage stage = Ui.get(() -> {
            RunViewModel model =
                    new RunViewModel(story.bench(), story.draft, Texts.in(Locale.ENGLISH), story::now, new AtOnce());
            story.draft.preparedProperty().set(Optional.of(story.prepared));
            RunPage page = new RunPage(
                    model,
                    new TakeOver(model, story.bench(), Runnable::run, Runnable::run),
                    story.keys(),
                    new Causes(model, story.draft, story.bench(), Runnable::run, Runnable::run),
                    new Reporting(model, new FakeDesktop(), Runnable::run, Runnable::run));
            Stage shown = Screenshots.show(Theme.LIGHT, (Parent) page.view(), 1035, 690);
            model.entered();
            page.setMotion(false);
            story.starts()
                    .fails(
                            "node2/connect",
                            Problem.blocking(
                                    ProblemCode.SSH_HOST_KEY_CHANGED,
                                    Map.of(
                                            "host",
                                            "192.168.5.12",
                                            "pinned",
                                            "SHA256:R1q0Yw8dVvUe3C2kzA7hS5xTn4mJb6LpGf9oKiWuEs0",
                                            "found",
                                            "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLvi676afb39")))
                    .ends(Event.Outcome.FAILED);
            return shown;
        });
        Keyboard keys = new Keyboard(stage);
        keys.tabTo("run-card-new-key").press(KeyCode.SPACE);
        assertEquals("host-key-refuse", keys.focused());
        keys.press(KeyCode.SPACE);
        assertTrue(story.hosts.changed.contains("192.168.5.12"));
        assertEquals(1, story.starts.size(), "it would fail again");
        assertEquals("run-card-new-key", keys.focused());
        keys.press(KeyCode.SPACE)
                .tabTo("host-key-sure")
                .press(KeyCode.SPACE)
                .tabTo("host-key-trust")
                .press(KeyCode.SPACE);
        assertFalse(story.hosts.changed.contains("192.168.5.12"));
        assertEquals(2, story.starts.size());
        Ui.run(stage::close);
    }
}
