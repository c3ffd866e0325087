// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.text.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageContext;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ScriptDialogTest {
    private final FakeWorkbench bench = new FakeWorkbench();
    private final PageContext context = new PageContext(
            bench,
            new DraftModel(bench::check, Samples.draft()),
            Texts.in(Locale.ENGLISH),
            Runnable::run,
            Runnable::run,
            () -> Samples.NOW);
    private final ReviewViewModel model = new ReviewViewModel(context);
    private final ExportViewModel exports = new ExportViewModel(context);

    /** Lists keep this key for themselves. */
    @Test
    void escapeEndsItFromItsLinesTooAndAnotherPageDoes() {
        Stage stage = Ui.get(() -> Screenshots.show(
                Theme.LIGHT,
                new StackPane(
                        new ReviewPage(model, exports, context.texts(), context.clock(), new FakeDesktop()).view()),
                1048,
                684));
        Ui.run(exports::show);
        assertEquals(1, shown(stage.getScene()));
        Ui.run(() -> stage.getScene()
                .lookup("#script-lines")
                .fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ESCAPE, false, false, false, false)));
        assertEquals(0, shown(stage.getScene()));
        Ui.run(exports::show);
        Ui.run(model::left);
        assertEquals(0, shown(stage.getScene()));
        Ui.run(stage::close);
    }

    private static int shown(Scene scene) {
        return Ui.get(() -> scene.getRoot().lookupAll("#script-dialog").size());
    }
}
