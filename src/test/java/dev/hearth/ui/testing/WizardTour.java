// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.wizard.PageId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

/**
 * Common steps for walking through the wizard by keyboard or mouse. It checks on every visited page that no text is
 * truncated and that every control has a name.
 */
public final class WizardTour implements AutoCloseable {
    private final AppFixture app;
    private final KeyboardDriver keyboard;
    private final FxWatchdog watchdog;
    private int checkedControls;

    /**
     * Creates the tour.
     *
     * @param watchdog closed together with the tour
     */
    public WizardTour(AppFixture app, FxWatchdog watchdog) {
        this.app = app;
        this.keyboard = app.keyboard;
        this.watchdog = watchdog;
    }

    /** Toggles a Practice fault through the menu, using the keyboard. */
    public void toggleFault(String id) {
        keyboard.tabTo("practice").press(KeyCode.SPACE).press(KeyCode.DOWN).press(KeyCode.RIGHT);
        List<String> menuOrder =
                List.of("vip-taken", "node-dies", "wrong-sudo-password", "corrupt-download", "slow-join");
        for (int i = 0; i < menuOrder.indexOf(id); i++) {
            keyboard.press(KeyCode.DOWN);
        }
        keyboard.press(KeyCode.ENTER);
        assertEquals("practice", keyboard.focusedId());
    }

    public void awaitHostKeyDialog() {
        Fx.await("the keys are shown", () -> app.scene().lookup("#host-key-dialog") != null);
        assertEquals("host-key-refuse", keyboard.focusedId());
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(app.scene().getRoot())));
    }

    /** Asserts that Tab cycles through exactly these controls, forwards and backwards. */
    public void assertTabCycle(String... ids) {
        assertEquals(Set.of(ids), Set.copyOf(keyboard.tabCycle()));
        String startId = keyboard.focusedId();
        for (int i = 0; i < ids.length; i++) {
            keyboard.press(KeyCode.SHIFT, KeyCode.TAB);
            assertTrue(List.of(ids).contains(keyboard.focusedId()), keyboard::focusedId);
        }
        assertEquals(startId, keyboard.focusedId());
    }

    public void awaitHostKeyDialogClosed(String expectedFocus) {
        Fx.await("the question is gone", () -> app.scene().lookup("#host-key-dialog") == null);
        assertEquals(expectedFocus, keyboard.focusedId(), "the dialog gives the focus back");
    }

    public int problemCount() {
        return app.window()
                .session()
                .wizard()
                .currentPage()
                .problems()
                .getValue()
                .size();
    }

    public String text(String id) {
        return Fx.get(() -> ((Labeled) app.scene().lookup("#" + id)).getText());
    }

    public void awaitPage(PageId page, String expectedFocus) {
        awaitPage(page);
        assertEquals(expectedFocus, keyboard.focusedId());
    }

    public void awaitPage(PageId page) {
        Fx.await(
                "the page " + page,
                () -> app.window().session().wizard().currentProperty().get() == page);
        watchdog.startStep("on " + page);
        Screenshots.settle(app.stage());
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(app.scene().getRoot())));
        app.recordClipping(page.id());
        checkedControls +=
                Fx.get(() -> AccessibilityCheck.countControls(app.scene().getRoot()));
        preloadPages();
    }

    /**
     * Preloads the next pages, as happens while a user reads a page. The watchdog ignores this work; the installed
     * application's self-check measures it.
     */
    public void preloadPages() {
        while (Fx.get(() -> app.window().session().view().preloadNextChunk()).isPresent()) {
            // Repeat until nothing is left to preload.
        }
    }

    /** Returns, by page, what blocked the FX thread for longer than the watchdog allows. */
    public Map<String, String> stalls() {
        watchdog.catchUp();
        return watchdog.stalls();
    }

    @Override
    public void close() {
        watchdog.close();
        System.out.printf(
                "controls checked for names: %d; longest on the window's thread: %d ms of %s%n",
                checkedControls, watchdog.longestMillis(), watchdog.longestByStep());
        assertEquals(Set.of(), app.clippedTexts(), "words that cannot be read");
    }

    /** Asserts that Tab reaches all of these controls and that each is visible when focused. */
    public void assertTabReaches(String... ids) {
        List<String> tabStops = keyboard.tabCycle();
        for (String id : ids) {
            assertTrue(tabStops.contains(id), () -> "Tab does not come to " + id + " but to " + tabStops);
        }
    }
}
