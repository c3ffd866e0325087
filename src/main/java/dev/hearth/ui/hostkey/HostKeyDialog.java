// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.Icon;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Shows host key fingerprints for the user to compare with those on the machines, either over a page or in place of
 * another dialog. A changed key is accepted only after the user confirms that the machine was replaced.
 */
public final class HostKeyDialog {
    private final Texts texts;

    private HostKeyDialog(Texts texts) {
        this.texts = texts;
    }

    /** Shows the dialog in the overlay whenever there is a prompt. */
    public static void install(DialogOverlay overlay, ObservableValue<Optional<HostKeyPrompt>> prompt, Texts texts) {
        prompt.addListener((observable, oldValue, newValue) -> newValue.ifPresentOrElse(
                current -> overlay.show(
                        current.hasChangedKey()
                                ? new HostKeyDialog(texts).changedKeyDialog(current)
                                : new HostKeyDialog(texts).newKeysDialog(current)),
                overlay::hide));
    }

    /** Creates the dialog for new keys. The button that refuses them has the initial focus. */
    private ModalDialog newKeysDialog(HostKeyPrompt prompt) {
        VBox keys = new VBox(10);
        prompt.keys().forEach(key -> keys.getChildren().add(row(key)));
        // The list is as high as its rows, limited by the available space.
        UncachedScrollPane keyList = UncachedScrollPane.of(keys);
        keyList.setMinHeight(60);
        Card card = new Card(
                Icon.KEY,
                texts.get(prompt.keyPrefix() + (prompt.keys().size() == 1 ? ".title.one" : ".title")),
                Labels.wrapping(texts.get(prompt.keyPrefix() + ".explain")),
                keyList,
                Labels.wrapping(texts.get(prompt.keyPrefix() + ".how"), "h-muted", "h-small"));
        return withButtons(card, prompt, createTrustButton(prompt, "host-key.trust", Styles.ACCENT));
    }

    private ModalDialog changedKeyDialog(HostKeyPrompt prompt) {
        UnconfirmedHostKey key = prompt.keys().getFirst();
        String prefix = prompt.keyPrefix() + ".changed";
        Map<String, String> values =
                Map.of("node", name(key), "kind", keyFileType(key.key().type()));
        CheckBox confirmation = new CheckBox(texts.get(prefix + ".sure", values));
        confirmation.setId("host-key-sure");
        confirmation.setWrapText(true);
        confirmation.setAccessibleText(confirmation.getText());
        confirmation.setAccessibleHelp(texts.get("help.host-key-sure"));
        Button trustButton = createTrustButton(prompt, "host-key.changed.trust", Styles.DANGER);
        trustButton.disableProperty().bind(confirmation.selectedProperty().not());
        VBox keys = new VBox(
                5,
                header(key),
                Labels.wrapping(texts.get("host-key.changed.before"), "h-small"),
                fingerprint(key, "before", String.join(", ", key.key().pinned())),
                Labels.wrapping(texts.get("host-key.changed.now"), "h-small"),
                fingerprint(key, "now", key.key().fingerprint()));
        Card card = new Card(
                Icon.WARNING,
                texts.get(prefix + ".title", values),
                Labels.wrapping(texts.get(prefix + ".explain", values)),
                keys,
                Labels.wrapping(texts.get(prefix + ".how", values), "h-muted", "h-small"),
                confirmation);
        card.getStyleClass().add("h-error-card");
        return withButtons(card, prompt, trustButton);
    }

    /** Returns the key type as it appears in the name of sshd's key file. */
    private static String keyFileType(String type) {
        return type.startsWith("ecdsa-") ? "ecdsa" : type.substring(type.indexOf('-') + 1);
    }

    private Button createTrustButton(HostKeyPrompt prompt, String text, String style) {
        Button trustButton = Buttons.withHelp(
                Buttons.of(
                        "host-key-trust",
                        Icon.CHECK,
                        texts.get(text),
                        () -> prompt.answer().accept(true),
                        style),
                texts.get("help.host-key-trust"));
        // Ignore the second click of a double click. It was meant for the previous prompt, whose button was in the same
        // place.
        trustButton.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (press.getClickCount() > 1) {
                press.consume();
            }
        });
        return trustButton;
    }

    private ModalDialog withButtons(Card card, HostKeyPrompt prompt, Button trustButton) {
        Button refuse = Buttons.of(
                "host-key-refuse",
                Icon.CANCELLED,
                texts.get("host-key.refuse"),
                () -> prompt.answer().accept(false));
        HBox buttons = new HBox(8, Labels.spacer(), refuse, trustButton);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        card.getChildren().add(buttons);
        card.setSpacing(14);
        return new ModalDialog(
                "host-key-dialog", card, refuse, () -> prompt.answer().accept(false));
    }

    private String name(UnconfirmedHostKey unknown) {
        return unknown.node().isEmpty() ? texts.get("host-key.jump") : unknown.node();
    }

    private VBox row(UnconfirmedHostKey unknown) {
        return new VBox(
                5,
                header(unknown),
                fingerprint(
                        unknown,
                        unknown.node().isEmpty() ? "jump" : unknown.node(),
                        unknown.key().fingerprint()));
    }

    private TextField fingerprint(UnconfirmedHostKey unknown, String id, String text) {
        TextField fingerprint = new TextField(text);
        fingerprint.setEditable(false);
        fingerprint.setId("fingerprint-" + id);
        Labels.monospace(fingerprint);
        fingerprint.setAccessibleText(texts.get(
                "host-key.fingerprint",
                Map.of(
                        "node", name(unknown),
                        "host", unknown.access().host(),
                        "type", unknown.key().type())));
        return fingerprint;
    }

    private HBox header(UnconfirmedHostKey unknown) {
        HBox header = new HBox(
                8,
                Icon.NODE.create("h-accent"),
                Labels.singleLine(name(unknown), "h-strong"),
                Labels.singleLine(unknown.access().destination(), "h-mono", "h-small", "h-muted"),
                Labels.spacer(),
                Labels.singleLine(unknown.key().type(), "h-mono", "h-small", "h-muted"));
        header.setAlignment(Pos.CENTER_LEFT);
        return header;
    }
}
