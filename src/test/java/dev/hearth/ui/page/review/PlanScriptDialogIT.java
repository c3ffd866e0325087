// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.window.ViewModelFactory;
import dev.hearth.ui.wizard.PageContext;
import java.util.Locale;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PlanScriptDialogIT {
    private final InstrumentedAdapters adapters = new InstrumentedAdapters();
    private final PageContext context = new PageContext(
            new DraftModel(ClusterDraftValidator::validate, UiSamples.draft()),
            Texts.forLocale(Locale.ENGLISH),
            Runnable::run,
            Runnable::run,
            () -> UiSamples.NOW);
    private final ReviewViewModel model = new ViewModelFactory(adapters).review(context);
    private final ExportViewModel exports = new ViewModelFactory(adapters).export(context);

    /** List views consume the Escape key themselves. */
    @Test
    void closesOnEscapeInListAndWhenPageIsLeft() {
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT,
                new StackPane(
                        new ReviewPage(model, exports, context.texts(), context.clock(), new FakeDesktopIntegration())
                                .view()),
                1048,
                684));
        Fx.run(exports::showScript);
        assertEquals(1, openDialogCount(stage.getScene()));
        KeyboardDriver.pressChordOn(Fx.get(() -> stage.getScene().lookup("#script-lines")), KeyCode.ESCAPE);
        assertEquals(0, openDialogCount(stage.getScene()));
        Fx.run(exports::showScript);
        Fx.run(model::onLeave);
        assertEquals(0, openDialogCount(stage.getScene()));
        Fx.run(stage::close);
    }

    private static int openDialogCount(Scene scene) {
        return Fx.get(() -> scene.getRoot().lookupAll("#script-dialog").size());
    }
}
