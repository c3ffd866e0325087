// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.FakeWorkbench;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.FxWatchdog;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.MouseDriver;
import dev.hearth.ui.testing.WizardTour;
import dev.hearth.ui.wizard.PageId;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.input.KeyCode;

/**
 * A program that walks once from the first page to the last under the tightest conditions: in German, whose words are
 * longer, and in the smallest window. {@code installers/prove} runs it in the installed application.
 */
final class WizardWalkthrough {
    /** The prefix of each output line that names a page on which the UI stalled. */
    static final String STALL_PREFIX = "late ";

    private static final String PASSPHRASE = "lantern-orbit-mussel-thirteen";

    private final AppFixture app;
    private final WizardTour tour;
    private final Texts texts;
    private final Consumer<String> activate;
    private final Consumer<String> focus;

    private WizardWalkthrough(AppFixture app, WizardTour tour, Texts texts, boolean useMouse) {
        this.app = app;
        this.tour = tour;
        this.texts = texts;
        MouseDriver mouseDriver = new MouseDriver(app);
        focus = useMouse ? mouseDriver::click : app.keyboard::tabTo;
        activate = useMouse ? mouseDriver::click : id -> app.keyboard.tabTo(id).press(KeyCode.ENTER);
    }

    /**
     * Runs the walkthrough.
     *
     * @param args {@code mouse} or {@code keys}, followed by the CPU limit for the FX thread in milliseconds
     */
    public static void main(String[] args) {
        int exitCode = 1;
        try {
            HeadlessToolkit.start();
            run(args[0].equals("mouse"), Long.parseLong(args[1]))
                    .forEach((page, description) -> System.out.println(STALL_PREFIX + page + ": " + description));
            System.out.printf(Locale.ROOT, "allowed %.0f%n", FxWatchdog.MAX_STALL_MILLIS * FxWatchdog.slowdownFactor());
            HeadlessToolkit.closeWindowsAndVerify();
            exitCode = 0;
        } catch (Throwable e) {
            e.printStackTrace();
        }
        // The toolkit's threads would keep the JVM alive.
        System.exit(exitCode);
    }

    private static Map<String, String> run(boolean useMouse, long limitMillis) {
        Texts texts = Texts.forLocale(Locale.GERMAN);
        try (AppFixture app = AppFixture.withRealTime(new FakeWorkbench(), texts);
                WizardTour tour = new WizardTour(app, new FxWatchdog(limitMillis, FxWatchdog.MAX_STALL_MILLIS))) {
            app.resize(AppFixture.SMALL_WIDTH, AppFixture.SMALL_HEIGHT);
            new WizardWalkthrough(app, tour, texts, useMouse).walkThroughPages();
            return tour.stalls();
        }
    }

    private void walkThroughPages() {
        leavePage(PageId.WELCOME, "welcome-practice");
        leavePage(PageId.NETWORK, "next");
        leavePage(PageId.NODES, "next");
        Fx.await("the keys are shown", () -> app.scene().lookup("#host-key-trust") != null);
        activate.accept("host-key-trust");
        leavePage(PageId.CERTIFICATES, "next");
        leavePage(PageId.GIT, "next");
        tour.awaitPage(PageId.RECOVERY);
        for (String field : new String[] {"recovery-passphrase", "recovery-repeat"}) {
            focus.accept(field);
            app.keyboard.type(PASSPHRASE);
        }
        activate.accept("next");
        tour.awaitPage(PageId.REVIEW);
        Fx.await("it was looked at", () -> tour.text("review-age").contains(texts.get("age.now")));
        tour.preloadPages();
        activate.accept("next");
        tour.awaitPage(PageId.RUN);
        Fx.await(
                "the cluster is ready",
                () -> app.window().session().draft().lastRunProperty().get().isPresent());
        leavePage(PageId.RUN, "next");
        leavePage(PageId.DONE, "next");
        leavePage(PageId.CLUSTER, "step-network");
        tour.awaitPage(PageId.NETWORK);
    }

    private void leavePage(PageId page, String buttonId) {
        tour.awaitPage(page);
        activate.accept(buttonId);
    }
}
