// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.port.ForgottenPreferences;
import dev.hearth.text.Texts;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Tour;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.kit.Watchdog;
import dev.hearth.ui.wizard.PageId;
import java.util.Locale;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * One way through practice in German, whose words are longer. In the light theme alone: the other one has the same
 * widths.
 */
@ExtendWith(HeadlessToolkit.class)
class GermanPicturesTest {
    private static final Texts GERMAN = Texts.in(Locale.GERMAN);
    private static final long ANY_MILLIS = 60_000;

    private final Desk desk = new Desk(new FakeWorkbench(), new ForgottenPreferences(), GERMAN);
    private final Tour tour = new Tour(desk, new Watchdog(ANY_MILLIS, ANY_MILLIS));

    @Test
    void theWholeWay() {
        try (desk;
                tour) {
            desk.practise();
            tour.shows(PageId.NETWORK);
            desk.pictureInLight("german-network");
            press("next");
            tour.shows(PageId.NODES);
            tour.mishap("vip-taken");
            press("next");
            press("host-key-trust");
            Ui.await("the taken address is found", () -> tour.problems() > 0);
            desk.pictureInLight("german-nodes");
            tour.mishap("vip-taken");
            press("preflight-run");
            Ui.await(
                    "the checks are over",
                    () -> desk.window().session().nodes().preflight().current());
            press("next");
            tour.shows(PageId.CERTIFICATES);
            press("next");
            tour.shows(PageId.GIT);
            press("next");
            tour.shows(PageId.RECOVERY);
            type("recovery-passphrase", "lantern-orbit-mussel-thirteen");
            type("recovery-repeat", "lantern-orbit-mussel-thirteen");
            type("recovery-kept-at", "Schreibtisch");
            press("next");
            tour.shows(PageId.REVIEW);
            Ui.await(
                    "it is known what comes",
                    () -> !desk.scene().lookup("#review-files-more").isDisabled());
            desk.pictureInLight("german-review");
            tour.mishap("node-dies");
            press("next");
            tour.shows(PageId.RUN);
            Ui.await(
                    "the run has failed",
                    () -> desk.scene().lookup("#run-card-retry") != null
                            && !desk.scene().lookup("#run-card-retry").isDisabled());
            Ui.await("it was looked what is behind that", desk::diagnosed);
            desk.pictureInLight("german-run-failed");
            tour.mishap("node-dies");
            press("run-card-retry");
            Ui.await(
                    "the cluster is ready",
                    () -> GERMAN.get("run.show-proof")
                            .equals(((ButtonBase) desk.scene().lookup("#next")).getText()));
            press("next");
            tour.shows(PageId.DONE);
            desk.pictureInLight("german-done");
            press("next");
            tour.shows(PageId.CLUSTER);
            Ui.await("it was looked at", () -> tour.text("cluster-headline").contains("Gesund"));
            desk.pictureInLight("german-cluster");
        }
    }

    private void press(String id) {
        Ui.await(id, () -> desk.scene().lookup("#" + id) instanceof ButtonBase button && !button.isDisabled());
        Ui.run(() -> ((ButtonBase) desk.scene().lookup("#" + id)).fire());
    }

    private void type(String id, String text) {
        Ui.run(() -> ((TextInputControl) desk.scene().lookup("#" + id)).setText(text));
    }
}
