// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.Desk;
import dev.hearth.ui.kit.FakeHosts;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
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
class HostKeyDialogTest {
    /** Of the smallest window, the header and the footer take this. */
    private static final int FRAME = 116;

    @Test
    void theAnswersAreInTheWindowHoweverManyMachinesThereAre() {
        List<UnknownKey> keys = IntStream.rangeClosed(1, 9)
                .mapToObj(i -> {
                    SshAccess access =
                            new SshAccess("192.168.5." + i, 22, "admin", new SshAccess.Login.Agent(), null, null);
                    return new UnknownKey("node" + i, access, new FakeHosts().hostKey(access));
                })
                .toList();
        ObjectProperty<Optional<TrustQuestion>> question = new SimpleObjectProperty<>(Optional.empty());
        Overlay page = Ui.get(() -> new Overlay(new Pane()));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, page, Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT - FRAME));
        Ui.run(() -> {
            HostKeyDialog.in(page, question, Texts.in(Locale.GERMAN));
            question.set(Optional.of(new TrustQuestion("host-key", keys, yes -> {})));
        });
        Screenshots.settle(stage);
        assertEquals(List.of(), Ui.get(() -> Clipped.in(page)));
        Ui.run(stage::close);
    }

    /** By keys alone: the careful answer has the focus, and without the tick there is no other. */
    @Test
    void anotherKeyIsTakenOnlyFromSomebodyWhoSaysWhy() {
        List<Boolean> answers = new ArrayList<>();
        Stage stage = changed(Theme.LIGHT, Locale.ENGLISH, Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT - FRAME, answers);
        Keyboard keys = new Keyboard(stage);
        assertEquals("host-key-refuse", focused(stage));
        keys.press(KeyCode.SPACE).press(KeyCode.ESCAPE).press(KeyCode.ENTER);
        assertEquals(List.of(false, false, false), answers);
        assertTrue(Ui.get(() -> stage.getScene().lookup("#host-key-trust").isDisabled()));
        keys.tabTo("host-key-sure").press(KeyCode.SPACE).tabTo("host-key-trust").press(KeyCode.SPACE);
        assertEquals(List.of(false, false, false, true), answers);
        Ui.run(stage::close);
    }

    @Test
    void twoFingerprintsAndWhatTheyMean() {
        for (Locale language : List.of(Locale.ENGLISH, Locale.GERMAN)) {
            Stage small =
                    changed(Theme.LIGHT, language, Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT - FRAME, new ArrayList<>());
            Screenshots.settle(small);
            assertEquals(List.of(), Ui.get(() -> Clipped.in(small.getScene().getRoot())));
            assertEquals(
                    List.of(), Ui.get(() -> Accessible.nameless(small.getScene().getRoot())));
            Ui.run(small::close);
        }
        Stage stage = changed(Theme.LIGHT, Locale.ENGLISH, Screenshots.WIDTH, Screenshots.HEIGHT, new ArrayList<>());
        assertNotNull(
                Ui.get(() -> stage.getScene().lookup("#host-key-dialog .h-trouble")), "it looks as what it may be");
        Screenshots.both(stage, "host-key-changed", theme -> {});
        Ui.run(stage::close);
    }

    private static Stage changed(Theme theme, Locale language, int width, int height, List<Boolean> answers) {
        SshAccess access = new SshAccess("192.168.5.12", 22, "admin", new SshAccess.Login.Agent(), null, null);
        FakeHosts hosts = new FakeHosts();
        hosts.changed.add("192.168.5.12");
        ObjectProperty<Optional<TrustQuestion>> question = new SimpleObjectProperty<>(Optional.empty());
        return Ui.get(() -> {
            Overlay page = new Overlay(new Pane());
            page.getStyleClass().add("h-page");
            Stage stage = Screenshots.show(theme, page, width, height);
            HostKeyDialog.in(page, question, Texts.in(language));
            question.set(Optional.of(new TrustQuestion(
                    "host-key", List.of(new UnknownKey("node2", access, hosts.hostKey(access))), answers::add)));
            return stage;
        });
    }

    private static String focused(Stage stage) {
        return Ui.get(() -> stage.getScene().getFocusOwner().getId());
    }

    @Test
    void aDoubleClickAnswersNoSecondQuestion() {
        List<Boolean> answers = new ArrayList<>();
        ObjectProperty<Optional<TrustQuestion>> question = new SimpleObjectProperty<>(Optional.empty());
        Ui.run(() -> {
            Overlay page = new Overlay(new Pane());
            Stage stage = Screenshots.show(Theme.LIGHT, page, Desk.SMALL_WIDTH, Desk.SMALL_HEIGHT);
            HostKeyDialog.in(page, question, Texts.in(Locale.ENGLISH));
            question.set(Optional.of(new TrustQuestion("host-key", List.of(), answers::add)));
            page.applyCss();
            page.layout();
            Node trust = page.lookup("#host-key-trust");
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
