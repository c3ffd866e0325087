// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.text.Texts;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Mouse;
import dev.hearth.ui.kit.Tour;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.kit.Watchdog;
import dev.hearth.ui.wizard.PageId;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.input.KeyCode;

/**
 * A program that goes from the first page to the last once, where room is scarcest: in German, whose words are longer,
 * and in the smallest window. {@code installers/prove} starts it in the installed program.
 */
final class FirstWay {
    /** Before each line that names a page on which the window did not answer for too long. */
    static final String LATE = "late ";

    private static final String PASSPHRASE = "lantern-orbit-mussel-thirteen";

    private final Desk desk;
    private final Tour tour;
    private final Texts texts;
    private final Consumer<String> press;
    private final Consumer<String> point;

    private FirstWay(Desk desk, Tour tour, Texts texts, boolean mouse) {
        this.desk = desk;
        this.tour = tour;
        this.texts = texts;
        Mouse hand = new Mouse(desk);
        point = mouse ? hand::click : desk.keys::tabTo;
        press = mouse ? hand::click : id -> desk.keys.tabTo(id).press(KeyCode.ENTER);
    }

    /** @param how {@code mouse} or {@code keys}, and how long the window's thread may be at work, in milliseconds */
    public static void main(String[] how) {
        int code = 1;
        try {
            HeadlessToolkit.start();
            go(how[0].equals("mouse"), Long.parseLong(how[1]))
                    .forEach((page, what) -> System.out.println(LATE + page + ": " + what));
            System.out.printf(Locale.ROOT, "allowed %.0f%n", Watchdog.MOST_MILLIS * Watchdog.slowness());
            HeadlessToolkit.check();
            code = 0;
        } catch (Throwable e) {
            e.printStackTrace();
        }
        // the toolkit's threads would go on
        System.exit(code);
    }

    private static Map<String, String> go(boolean mouse, long most) {
        Texts texts = Texts.in(Locale.GERMAN);
        try (Desk desk = Desk.inTime(new FakeWorkbench(), texts);
                Tour tour = new Tour(desk, new Watchdog(most, Watchdog.MOST_MILLIS))) {
            desk.resize(Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT);
            new FirstWay(desk, tour, texts, mouse).walk();
            return tour.late();
        }
    }

    private void walk() {
        on(PageId.WELCOME, "welcome-practice");
        on(PageId.NETWORK, "next");
        on(PageId.NODES, "next");
        Ui.await("the keys are shown", () -> desk.scene().lookup("#host-key-trust") != null);
        press.accept("host-key-trust");
        on(PageId.CERTIFICATES, "next");
        on(PageId.GIT, "next");
        tour.shows(PageId.RECOVERY);
        for (String field : new String[] {"recovery-passphrase", "recovery-repeat"}) {
            point.accept(field);
            desk.keys.type(PASSPHRASE);
        }
        press.accept("next");
        tour.shows(PageId.REVIEW);
        Ui.await("it was looked at", () -> tour.text("review-age").contains(texts.get("age.now")));
        tour.reads();
        press.accept("next");
        tour.shows(PageId.RUN);
        Ui.await(
                "the cluster is ready",
                () -> desk.window().session().draft().ranProperty().get().isPresent());
        on(PageId.RUN, "next");
        on(PageId.DONE, "next");
        on(PageId.CLUSTER, "step-network");
        tour.shows(PageId.NETWORK);
    }

    private void on(PageId page, String next) {
        tour.shows(page);
        press.accept(next);
    }
}
