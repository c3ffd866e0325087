// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.ssh.HostLines;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Dialog;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.page.nodes.HostsViewModel.Candidate;
import dev.hearth.ui.page.nodes.HostsViewModel.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Machines that may become nodes, with ticks; more can be pasted. */
final class HostsDialog {
    /** Of the list, in pixels. */
    private static final double LIST = 250;
    /** Lines that could not be read are told by so many. */
    private static final int TOLD = 3;

    private final HostsViewModel model;
    private final Texts texts;
    private final VBox list = new Column(6);
    private final Label unread = Words.of("", "h-small");
    private final Button take;

    private HostsDialog(HostsViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.take = Buttons.says(
                Buttons.of("hosts-take", Icon.ADD, "", model::take, Styles.ACCENT), texts.get("help.host"));
    }

    static Dialog of(HostsViewModel model, Texts texts) {
        return new HostsDialog(model, texts).dialog();
    }

    private Dialog dialog() {
        TextArea pasted = new TextArea();
        pasted.setId("hosts-pasted");
        pasted.setPromptText(texts.get("hosts.pasted.example"));
        pasted.setAccessibleText(texts.get("hosts.pasted"));
        pasted.setAccessibleHelp(texts.get("help.hosts"));
        pasted.setPrefRowCount(3);
        Words.exact(pasted);
        pasted.textProperty().bindBidirectional(model.pastedProperty());
        Label name = Words.of(texts.get("hosts.pasted"), "h-medium");
        name.setLabelFor(pasted);
        Scroll scroll = Scroll.of(list);
        scroll.setId("hosts-list");
        scroll.setPrefHeight(LIST);
        Button cancel = Buttons.of("hosts-cancel", Icon.CANCELLED, texts.get("aftercare.cancel"), model::close);
        Button look = Buttons.says(
                Buttons.of("hosts-look", Icon.LOOKING, texts.get("hosts.look"), model::lookOrStop),
                texts.get("help.look"));
        model.lookingProperty().subscribe(looking -> {
            look.setText(texts.get(looking ? "hosts.look.stop" : "hosts.look"));
            look.setGraphic((looking ? Icon.CANCELLED : Icon.LOOKING).picture());
            show(model.candidatesProperty().get());
        });
        Label waiting = Words.line("", "h-small", "h-muted");
        ObservableValue<Boolean> asks = model.lookingProperty();
        ObservableValue<Boolean> takes = model.takingProperty();
        takes.subscribe(taking -> waiting.setText(texts.get(taking ? "hosts.taking" : "hosts.looking")));
        waiting.visibleProperty()
                .bind(SteadySign.sign(
                        Bindings.createBooleanBinding(() -> asks.getValue() || takes.getValue(), asks, takes)));
        HBox buttons = new HBox(8, look, waiting, Words.gap(), cancel, take);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        unread.visibleProperty().bind(unread.textProperty().isNotEmpty());
        unread.managedProperty().bind(unread.visibleProperty());
        unread.setGraphic(Icon.WARNING.picture("h-warn"));
        Card card = new Card(Icon.NODES, texts.get("hosts.title"), name, pasted, unread, scroll, buttons);
        card.setPrefWidth(640);
        // What is no machine changes none of them.
        model.pastedProperty().subscribe(text -> unread.setText(unread(model.unread())));
        model.configuredProperty()
                .subscribe(state -> show(model.candidatesProperty().get()));
        model.candidatesProperty().subscribe(this::show);
        model.chosenProperty()
                .subscribe(chosen -> take.setText(texts.get(
                        chosen.isEmpty() ? "hosts.title" : chosen.size() == 1 ? "hosts.take.one" : "hosts.take",
                        Map.of("count", String.valueOf(chosen.size())))));
        take.disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> model.chosenProperty().get().isEmpty() || takes.getValue(),
                        model.chosenProperty(),
                        takes));
        return new Dialog("hosts-dialog", card, pasted, model::close);
    }

    private void show(List<Candidate> found) {
        List<Node> rows = new ArrayList<>();
        for (Source source : Source.values()) {
            List<Candidate> some = found.stream()
                    .filter(candidate -> candidate.source() == source)
                    .toList();
            if (!some.isEmpty()) {
                rows.add(Words.of(texts.get("hosts.source." + source.name().toLowerCase(Locale.ROOT)), "h-medium"));
                some.forEach(candidate -> rows.add(tick(candidate)));
            }
        }
        model.problem().ifPresent(problem -> rows.add(new ProblemRow(problem, texts)));
        if (!model.unjudged().isEmpty()) {
            rows.add(Words.of(
                    texts.get("hosts.unjudged", Map.of("lines", String.join(", ", model.unjudged()))),
                    "h-small",
                    "h-muted"));
        }
        if (found.stream().noneMatch(candidate -> candidate.source() != Source.PASTED)) {
            rows.add(Words.of(texts.get("hosts.none"), "h-small", "h-muted"));
        }
        if (model.partly()) {
            rows.add(Words.of(texts.get("look.part"), "h-small", "h-muted"));
        }
        // Who enters machines knows them.
        if (found.stream().noneMatch(candidate -> candidate.source() == Source.PASTED)) {
            rows.add(Words.of(texts.get("hosts.missing"), "h-small", "h-muted"));
        }
        list.getChildren().setAll(rows);
    }

    private String unread(List<HostLines.Unread> lines) {
        String told = lines.stream()
                .limit(TOLD)
                .map(line ->
                        texts.get("hosts.unread", Map.of("number", String.valueOf(line.number()), "line", line.text())))
                .collect(Collectors.joining("\n"));
        return lines.size() <= TOLD
                ? told
                : told + "\n" + texts.get("hosts.unread.more", Map.of("count", String.valueOf(lines.size() - TOLD)));
    }

    private CheckBox tick(Candidate candidate) {
        SshHost host = candidate.host();
        String more = Stream.of(
                        host.key().isEmpty() ? "" : texts.get("hosts.key", Map.of("key", host.key())),
                        host.jump().isEmpty() ? "" : texts.get("hosts.jump", Map.of("jump", host.jump())),
                        host.command() ? texts.get("hosts.command") : "",
                        candidate.there() ? texts.get("hosts.there") : "")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
        CheckBox tick = new CheckBox(Stream.of(host.alias(), host.destination(), more)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("   ")));
        tick.setId("host-" + host.host().replace('.', '-'));
        tick.setMnemonicParsing(false);
        tick.setAccessibleText(tick.getText());
        Buttons.says(tick, texts.get("help.host"));
        tick.setSelected(model.chosenProperty().get().contains(host));
        tick.setDisable(candidate.there());
        tick.selectedProperty().addListener((all, was, is) -> model.choose(host, is));
        return tick;
    }
}
