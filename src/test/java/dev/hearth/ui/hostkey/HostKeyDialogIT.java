// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.OnDemandHosts;
import dev.hearth.ui.testing.Screenshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class HostKeyDialogIT {
    /** The height that the header and footer take in the smallest window. */
    private static final int HEADER_AND_FOOTER_HEIGHT = 116;

    @Test
    void keepsButtonsVisibleWithManyHosts() {
        List<UnconfirmedHostKey> keys = IntStream.rangeClosed(1, 9)
                .mapToObj(i -> {
                    SshAccess access =
                            new SshAccess("192.168.5." + i, 22, "admin", new SshAccess.Login.Agent(), null, null);
                    return new UnconfirmedHostKey("node" + i, access, new OnDemandHosts().keyOf(access.host()));
                })
                .toList();
        ObjectProperty<Optional<HostKeyPrompt>> prompt = new SimpleObjectProperty<>(Optional.empty());
        DialogOverlay page = Fx.get(() -> new DialogOverlay(new Pane()));
        Stage stage = Fx.get(() -> Screenshots.show(
                Theme.LIGHT, page, AppFixture.SMALL_WIDTH, AppFixture.SMALL_HEIGHT - HEADER_AND_FOOTER_HEIGHT));
        Fx.run(() -> {
            HostKeyDialog.install(page, prompt, Texts.forLocale(Locale.GERMAN));
            prompt.set(Optional.of(new HostKeyPrompt("host-key", keys, accepted -> {})));
        });
        Screenshots.settle(stage);
        assertEquals(List.of(), Fx.get(() -> ClippingCheck.findClipped(page)));
        Fx.run(stage::close);
    }

    /**
     * Uses only the keyboard. The button that refuses the key has the focus, and is the only one enabled until the
     * check box is selected.
     */
    @Test
    void acceptsChangedKeyOnlyAfterConfirmation() {
        List<Boolean> answers = new ArrayList<>();
        Stage stage = showChangedKeyDialog(
                Theme.LIGHT,
                Locale.ENGLISH,
                AppFixture.SMALL_WIDTH,
                AppFixture.SMALL_HEIGHT - HEADER_AND_FOOTER_HEIGHT,
                answers);
        KeyboardDriver keys = new KeyboardDriver(stage);
        assertEquals("host-key-refuse", focusedId(stage));
        keys.press(KeyCode.SPACE).press(KeyCode.ESCAPE).press(KeyCode.ENTER);
        assertEquals(List.of(false, false, false), answers);
        assertTrue(Fx.get(() -> stage.getScene().lookup("#host-key-trust").isDisabled()));
        keys.tabTo("host-key-sure").press(KeyCode.SPACE).tabTo("host-key-trust").press(KeyCode.SPACE);
        assertEquals(List.of(false, false, false, true), answers);
        Fx.run(stage::close);
    }

    @Test
    void showsChangedKeyWarningUnclippedAndAccessible() {
        for (Locale language : List.of(Locale.ENGLISH, Locale.GERMAN)) {
            Stage small = showChangedKeyDialog(
                    Theme.LIGHT,
                    language,
                    AppFixture.SMALL_WIDTH,
                    AppFixture.SMALL_HEIGHT - HEADER_AND_FOOTER_HEIGHT,
                    new ArrayList<>());
            Screenshots.settle(small);
            assertEquals(
                    List.of(),
                    Fx.get(() -> ClippingCheck.findClipped(small.getScene().getRoot())));
            assertEquals(
                    List.of(),
                    Fx.get(() ->
                            AccessibilityCheck.findViolations(small.getScene().getRoot())));
            Fx.run(small::close);
        }
        Stage stage = showChangedKeyDialog(
                Theme.LIGHT, Locale.ENGLISH, Screenshots.WIDTH, Screenshots.HEIGHT, new ArrayList<>());
        assertNotNull(
                Fx.get(() -> stage.getScene().lookup("#host-key-dialog .h-error-card")),
                "the dialog is styled as a security warning");
        Screenshots.takeInBothThemes(stage, "host-key-changed", theme -> {});
        Fx.run(stage::close);
    }

    private static Stage showChangedKeyDialog(
            Theme theme, Locale language, int width, int height, List<Boolean> answers) {
        SshAccess access = new SshAccess("192.168.5.12", 22, "admin", new SshAccess.Login.Agent(), null, null);
        OnDemandHosts hosts = new OnDemandHosts();
        hosts.changeKey("192.168.5.12");
        ObjectProperty<Optional<HostKeyPrompt>> prompt = new SimpleObjectProperty<>(Optional.empty());
        return Fx.get(() -> {
            DialogOverlay page = new DialogOverlay(new Pane());
            page.getStyleClass().add("h-page");
            Stage stage = Screenshots.show(theme, page, width, height);
            HostKeyDialog.install(page, prompt, Texts.forLocale(language));
            prompt.set(Optional.of(new HostKeyPrompt(
                    "host-key",
                    List.of(new UnconfirmedHostKey("node2", access, hosts.keyOf(access.host()))),
                    answers::add)));
            return stage;
        });
    }

    private static String focusedId(Stage stage) {
        return Fx.get(() -> stage.getScene().getFocusOwner().getId());
    }

    @Test
    void ignoresSecondClickOfDoubleClick() {
        List<Boolean> answers = new ArrayList<>();
        ObjectProperty<Optional<HostKeyPrompt>> prompt = new SimpleObjectProperty<>(Optional.empty());
        Fx.run(() -> {
            DialogOverlay page = new DialogOverlay(new Pane());
            Stage stage = Screenshots.show(Theme.LIGHT, page, AppFixture.SMALL_WIDTH, AppFixture.SMALL_HEIGHT);
            HostKeyDialog.install(page, prompt, Texts.forLocale(Locale.ENGLISH));
            prompt.set(Optional.of(new HostKeyPrompt("host-key", List.of(), answers::add)));
            page.applyCss();
            page.layout();
            Node trust = page.lookup("#host-key-trust");
            // The robot cannot set the click count of an event, so the events are sent directly.
            for (int clicks = 2; clicks > 0; clicks--) {
                for (EventType<MouseEvent> type :
                        List.of(MouseEvent.MOUSE_ENTERED, MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                    Event.fireEvent(
                            trust,
                            new MouseEvent(
                                    type,
                                    5,
                                    5,
                                    5,
                                    5,
                                    MouseButton.PRIMARY,
                                    clicks,
                                    false,
                                    false,
                                    false,
                                    false,
                                    type == MouseEvent.MOUSE_PRESSED,
                                    false,
                                    false,
                                    false,
                                    false,
                                    true,
                                    null));
                }
                assertEquals(clicks == 2 ? List.of() : List.of(true), answers);
            }
            stage.close();
        });
    }
}
