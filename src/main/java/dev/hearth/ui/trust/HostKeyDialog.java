// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import atlantafx.base.theme.Styles;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.component.Overlay;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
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
 * Shows fingerprints to compare with the machines' own, over a page, which waits behind it, or in the place of a
 * dialog. Another key than before is taken only from somebody who says that the machine was replaced.
 */
public final class HostKeyDialog {
    private final Texts texts;

    private HostKeyDialog(Texts texts) {
        this.texts = texts;
    }

    /** Asks there whenever there is a question. */
    public static void in(Overlay place, ObservableValue<Optional<TrustQuestion>> question, Texts texts) {
        question.addListener((all, was, is) -> is.ifPresentOrElse(
                some -> place.show(
                        some.changed()
                                ? new HostKeyDialog(texts).changed(some)
                                : new HostKeyDialog(texts).dialog(some)),
                place::hide));
    }

    /** The careful answer has the focus. */
    private Dialog dialog(TrustQuestion question) {
        VBox keys = new Column(10);
        question.keys().forEach(key -> keys.getChildren().add(row(key)));
        // As high as its rows, or as there is room for.
        Scroll all = Scroll.of(keys);
        all.setMinHeight(60);
        Card card = new Card(
                Icon.KEY,
                texts.get(question.words() + (question.keys().size() == 1 ? ".title.one" : ".title")),
                Words.of(texts.get(question.words() + ".explain")),
                all,
                Words.of(texts.get(question.words() + ".how"), "h-muted", "h-small"));
        return answered(card, question, trust(question, "host-key.trust", Styles.ACCENT));
    }

    private Dialog changed(TrustQuestion question) {
        UnknownKey key = question.keys().getFirst();
        String words = question.words() + ".changed";
        Map<String, String> values =
                Map.of("node", name(key), "kind", kind(key.key().type()));
        CheckBox sure = new CheckBox(texts.get(words + ".sure", values));
        sure.setId("host-key-sure");
        sure.setWrapText(true);
        sure.setAccessibleText(sure.getText());
        sure.setAccessibleHelp(texts.get("help.host-key-sure"));
        Button trust = trust(question, "host-key.changed.trust", Styles.DANGER);
        trust.disableProperty().bind(sure.selectedProperty().not());
        VBox keys = new Column(
                5,
                head(key),
                Words.of(texts.get("host-key.changed.before"), "h-small"),
                fingerprint(key, "before", String.join(", ", key.key().pinned())),
                Words.of(texts.get("host-key.changed.now"), "h-small"),
                fingerprint(key, "now", key.key().fingerprint()));
        Card card = new Card(
                Icon.WARNING,
                texts.get(words + ".title", values),
                Words.of(texts.get(words + ".explain", values)),
                keys,
                Words.of(texts.get(words + ".how", values), "h-muted", "h-small"),
                sure);
        card.getStyleClass().add("h-trouble");
        return answered(card, question, trust);
    }

    /** As in the name of the file that sshd has it in. */
    private static String kind(String type) {
        return type.startsWith("ecdsa-") ? "ecdsa" : type.substring(type.indexOf('-') + 1);
    }

    private Button trust(TrustQuestion question, String text, String style) {
        Button trust = Buttons.says(
                Buttons.of(
                        "host-key-trust",
                        Icon.CHECK,
                        texts.get(text),
                        () -> question.answer().accept(true),
                        style),
                texts.get("help.host-key-trust"));
        // The second half of a double click was for the question before, which had its button here too.
        trust.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (press.getClickCount() > 1) {
                press.consume();
            }
        });
        return trust;
    }

    private Dialog answered(Card card, TrustQuestion question, Button trust) {
        Button refuse = Buttons.of(
                "host-key-refuse",
                Icon.CANCELLED,
                texts.get("host-key.refuse"),
                () -> question.answer().accept(false));
        HBox buttons = new HBox(8, Words.gap(), refuse, trust);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        card.getChildren().add(buttons);
        card.setSpacing(14);
        return new Dialog(
                "host-key-dialog", card, refuse, () -> question.answer().accept(false));
    }

    private String name(UnknownKey unknown) {
        return unknown.node().isEmpty() ? texts.get("host-key.jump") : unknown.node();
    }

    private VBox row(UnknownKey unknown) {
        return new Column(
                5,
                head(unknown),
                fingerprint(
                        unknown,
                        unknown.node().isEmpty() ? "jump" : unknown.node(),
                        unknown.key().fingerprint()));
    }

    private TextField fingerprint(UnknownKey unknown, String id, String text) {
        TextField fingerprint = new TextField(text);
        fingerprint.setEditable(false);
        fingerprint.setId("fingerprint-" + id);
        Words.exact(fingerprint);
        fingerprint.setAccessibleText(texts.get(
                "host-key.fingerprint",
                Map.of(
                        "node",
                        name(unknown),
                        "host",
                        unknown.access().host(),
                        "type",
                        unknown.key().type())));
        return fingerprint;
    }

    private HBox head(UnknownKey unknown) {
        HBox head = new HBox(
                8,
                Icon.NODE.picture("h-accent"),
                Words.line(name(unknown), "h-strong"),
                Words.line(unknown.access().destination(), "h-mono", "h-small", "h-muted"),
                Words.gap(),
                Words.line(unknown.key().type(), "h-mono", "h-small", "h-muted"));
        head.setAlignment(Pos.CENTER_LEFT);
        return head;
    }
}
