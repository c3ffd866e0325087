// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.i18n.Texts;
import dev.hearth.support.memory.InMemoryPreferencesStore;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.FakeWorkbench;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.FxWatchdog;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.WizardTour;
import dev.hearth.ui.wizard.PageId;
import java.util.Locale;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Walks through Practice mode in German, whose words are longer. Uses only the light theme, because the dark one has
 * the same widths.
 */
@ExtendWith(HeadlessToolkit.class)
class GermanScreenshotsIT {
    private static final Texts GERMAN = Texts.forLocale(Locale.GERMAN);
    private static final long NO_LIMIT_MILLIS = 60_000;

    private final AppFixture app = new AppFixture(new FakeWorkbench(), new InMemoryPreferencesStore(), GERMAN);
    private final WizardTour tour = new WizardTour(app, new FxWatchdog(NO_LIMIT_MILLIS, NO_LIMIT_MILLIS));

    @Test
    void walksThroughPracticeInGerman() {
        try (app;
                tour) {
            app.startPractice();
            tour.awaitPage(PageId.NETWORK);
            app.screenshotLight("german-network");
            press("next");
            tour.awaitPage(PageId.NODES);
            tour.toggleFault("vip-taken");
            press("next");
            press("host-key-trust");
            Fx.await("the taken address is found", () -> tour.problemCount() > 0);
            app.screenshotLight("german-nodes");
            tour.toggleFault("vip-taken");
            press("preflight-run");
            Fx.await(
                    "the checks are over",
                    () -> app.window().session().nodes().preflight().isResultCurrent());
            press("next");
            tour.awaitPage(PageId.CERTIFICATES);
            press("next");
            tour.awaitPage(PageId.GIT);
            press("next");
            tour.awaitPage(PageId.RECOVERY);
            type("recovery-passphrase", "lantern-orbit-mussel-thirteen");
            type("recovery-repeat", "lantern-orbit-mussel-thirteen");
            type("recovery-kept-at", "Schreibtisch");
            press("next");
            tour.awaitPage(PageId.REVIEW);
            Fx.await(
                    "it is known what comes",
                    () -> !app.scene().lookup("#review-files-more").isDisabled());
            app.screenshotLight("german-review");
            tour.toggleFault("node-dies");
            press("next");
            tour.awaitPage(PageId.RUN);
            Fx.await(
                    "the run has failed",
                    () -> app.scene().lookup("#run-card-retry") != null
                            && !app.scene().lookup("#run-card-retry").isDisabled());
            Fx.await("it was looked what is behind that", app::wasDiagnosed);
            app.screenshotLight("german-run-failed");
            tour.toggleFault("node-dies");
            press("run-card-retry");
            Fx.await(
                    "the cluster is ready",
                    () -> GERMAN.get("run.show-proof")
                            .equals(((ButtonBase) app.scene().lookup("#next")).getText()));
            press("next");
            tour.awaitPage(PageId.DONE);
            app.screenshotLight("german-done");
            press("next");
            tour.awaitPage(PageId.CLUSTER);
            Fx.await("it was looked at", () -> tour.text("cluster-headline").contains("Gesund"));
            app.screenshotLight("german-cluster");
        }
    }

    private void press(String id) {
        Fx.await(id, () -> app.scene().lookup("#" + id) instanceof ButtonBase button && !button.isDisabled());
        Fx.run(() -> ((ButtonBase) app.scene().lookup("#" + id)).fire());
    }

    private void type(String id, String text) {
        Fx.run(() -> ((TextInputControl) app.scene().lookup("#" + id)).setText(text));
    }
}
