// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.ForgottenPreferences;
import dev.hearth.practice.Fault;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.WizardViewModel;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class PracticeMenuTest {
    private static final Texts TEXTS = Texts.in(Locale.ENGLISH);

    @Test
    void whatWasEnteredAtHomeIsThereAfterPractice() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            Session home = desk.window().session();
            Ui.run(() -> {
                home.begin(Samples.draft());
                home.wizard().lead(PageId.NODES);
                home.draft().edit(draft -> draft.withName("unsaved"));
                desk.window().practise();
                // Who is quick presses twice, and has one homelab.
                desk.window().practise();
            });
            Ui.await("practice is open", () -> desk.window().session() != home);
            Session first = desk.window().session();
            choose(desk, "practice-anew");
            Ui.await("another homelab is open", () -> desk.window().session() != first);
            assertEquals("practice", desk.window().session().draft().get().name());
            choose(desk, "practice-leave");
            assertSame(home, desk.window().session());
            assertEquals("unsaved", home.draft().get().name());
            assertEquals(PageId.NODES, home.wizard().currentProperty().get());
            assertEquals(null, Ui.get(() -> desk.scene().lookup("#practice")), "home is no practice");
        }
    }

    @Test
    void whatGoesWrongIsSaidWhereverTheUserIs() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.practise();
            assertEquals("Practice", said(desk));
            choose(desk, "mishap-vip-taken");
            assertEquals("Practice: 1 thing goes wrong", said(desk));
            desk.picture("practice-story");
            choose(desk, "mishap-slow-join");
            assertEquals("Practice: 2 things go wrong", said(desk));
        }
    }

    private static String said(Desk desk) {
        return Ui.get(() -> desk.scene().lookup("#practice").getAccessibleText());
    }

    @Test
    void whatIsToldIsReadInTheSmallestWindowToo() {
        Texts german = Texts.in(Locale.GERMAN);
        try (Desk desk = new Desk(new FakeWorkbench(), new ForgottenPreferences(), german)) {
            desk.practise();
            WizardViewModel wizard = desk.window().session().wizard();
            // Each step has a line of its own then.
            Ui.run(() -> wizard.reopen(wizard.pageIds(), PageId.NETWORK));
            desk.resize(Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT);
            choose(desk, "mishap-vip-taken");
            for (Fault fault : Fault.values()) {
                String mishap =
                        "mishap." + fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
                Ui.run(() -> ((Labeled) desk.find("story-text"))
                        .setText(german.get(
                                "story.chosen",
                                Map.of("mishap", german.get(mishap), "next", german.get(mishap + ".next")))));
                Screenshots.settle(desk.stage());
                assertEquals(List.of(), Ui.get(() -> Clipped.in(desk.scene().getRoot())), mishap);
            }
        }
    }

    @Test
    void whoeverRehearsesADnsKeyHasOne() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.practise();
            choose(desk, "mishap-dns-key-read-only");
            assertEquals(
                    PageId.CERTIFICATES,
                    desk.window().session().wizard().currentProperty().get());
            assertEquals(
                    List.of(),
                    Ui.get(() -> desk.window()
                            .session()
                            .wizard()
                            .currentPage()
                            .problems()
                            .getValue()),
                    "nothing is left to be entered");
            assertEquals(
                    "The DNS credential may look but not change. Rehearse the practice key on DNS & certificates.",
                    told(desk));
            fire(desk, "rehearse");
            named(desk, "The credential lacks a permission at Amazon Route 53");
            fire(desk, "story-mend");
            assertEquals(TEXTS.get("story.mended"), told(desk));
        }
    }

    @Test
    void whoeverBuildsWhileNoMoreCertificatesAreGivenAsksForOne() throws Exception {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.practise();
            choose(desk, "mishap-acme-rate-limit");
            Workbench.Prepared prepared = desk.plan();
            Ui.run(() -> desk.window().session().run(prepared));
            named(desk, "The certificate authority gives no more certificates for home.example.com now");
            fire(desk, "story-mend");
            assertEquals(TEXTS.get("story.mended"), told(desk));
        }
    }

    @Test
    void aGitHostIsThereToShowAnotherKey() {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.practise();
            choose(desk, "mishap-git-host-key-changed");
            assertEquals(
                    PageId.GIT,
                    desk.window().session().wizard().currentProperty().get());
            fire(desk, "git-test");
            Ui.await("it is asked about", () -> desk.scene().lookup("#host-key-refuse") != null);
            fire(desk, "host-key-refuse");
            named(desk, "The Git host shows another key than before");
        }
    }

    /** @param title of the problem, with its places filled in */
    private static void named(Desk desk, String title) {
        Ui.await("Hearth says: " + title, () -> told(desk).equals(TEXTS.get("story.named", Map.of("problem", title))));
    }

    private static String told(Desk desk) {
        return ((Labeled) desk.find("story-text")).getText();
    }

    private static void fire(Desk desk, String id) {
        Ui.run(() -> ((Button) desk.find(id)).fire());
    }

    @Test
    void aRunThatGoesOnEndsWhenPracticeIsLeft() throws Exception {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            Session home = desk.window().session();
            desk.practise();
            Session left = desk.window().session();
            desk.clock.holdIn("node2/join-server", 3);
            Workbench.Prepared prepared = desk.plan();
            Ui.run(() -> left.run(prepared));
            Ui.await("the second server joins", desk.clock::stands);
            choose(desk, "practice-leave");
            Ui.await("home is shown", () -> desk.window().session() == home);
            assertTrue(Ui.get(() -> left.mayClose(desk.stage(), () -> {})), "its run has ended");
        }
    }

    @Test
    void theWindowClosesOnARunOfPracticeWithoutAQuestion() throws Exception {
        try (Desk desk = new Desk(new FakeWorkbench())) {
            desk.practise();
            assertEquals(null, Ui.get(() -> desk.scene().lookup("#saved")), "nothing of it is kept");
            desk.clock.holdIn("node2/join-server", 3);
            Workbench.Prepared prepared = desk.plan();
            Ui.run(() -> desk.window().session().run(prepared));
            Ui.await("the second server joins", desk.clock::stands);
            List<String> closed = new CopyOnWriteArrayList<>();
            assertFalse(
                    Ui.get(() -> desk.window().mayClose(desk.stage(), () -> closed.add("closed"))),
                    "its run ends first");
            assertEquals(
                    1,
                    Ui.get(() -> Window.getWindows().stream()
                            .filter(Window::isShowing)
                            .count()),
                    "there is nothing to lose");
            Ui.await("the run has ended", () -> closed.equals(List.of("closed")));
        }
    }

    private static void choose(Desk desk, String id) {
        Ui.run(() -> items(((MenuButton) desk.scene().lookup("#practice")).getItems().stream())
                .filter(item -> id.equals(item.getId()))
                .findFirst()
                .ifPresentOrElse(PracticeMenuTest::press, () -> {
                    throw new AssertionError("no " + id);
                }));
    }

    private static void press(MenuItem item) {
        if (item instanceof CheckMenuItem tick) {
            tick.setSelected(!tick.isSelected());
        } else {
            item.fire();
        }
    }

    private static Stream<MenuItem> items(Stream<MenuItem> items) {
        return items.flatMap(item -> item instanceof Menu menu
                ? Stream.concat(Stream.of(item), items(menu.getItems().stream()))
                : Stream.of(item));
    }
}
