// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.domain.ssh.SshHostList;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ModalDialog;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.editor.HostPickerViewModel.Candidate;
import dev.hearth.ui.page.nodes.editor.HostPickerViewModel.Source;
import java.util.ArrayList;
import java.util.List;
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

/** Takes typed or pasted addresses, and lists the hosts of the SSH configuration. */
public final class HostPickerDialog {
    /** Height of the list, in pixels. */
    private static final double LIST_HEIGHT = 180;
    /** The maximum number of unparsable lines to show. */
    private static final int MAX_INVALID_LINES = 3;

    private final HostPickerViewModel model;
    private final Texts texts;
    private final VBox list = new VBox(6);
    private final Label invalidLinesLabel = Labels.wrapping("", "h-small");
    private final Button addButton;

    private HostPickerDialog(HostPickerViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.addButton = Buttons.withHelp(
                Buttons.of("hosts-add", "", model::addSelected, Styles.ACCENT), texts.get("help.host"));
    }

    public static ModalDialog of(HostPickerViewModel model, Texts texts) {
        return new HostPickerDialog(model, texts).dialog();
    }

    private ModalDialog dialog() {
        TextArea pasted = new TextArea();
        pasted.setId("hosts-pasted");
        pasted.setPromptText(texts.get("hosts.pasted.example"));
        pasted.setAccessibleText(texts.get("hosts.pasted"));
        pasted.setAccessibleHelp(texts.get("help.hosts"));
        pasted.setPrefRowCount(3);
        Labels.monospace(pasted);
        pasted.textProperty().bindBidirectional(model.pastedProperty());
        Label name = Labels.wrapping(texts.get("hosts.pasted"), "h-medium");
        name.setLabelFor(pasted);
        UncachedScrollPane scroll = UncachedScrollPane.of(list);
        scroll.setId("hosts-list");
        scroll.setPrefHeight(LIST_HEIGHT);
        Button cancel = Buttons.of("hosts-cancel", texts.get("maintenance.cancel"), model::close);
        Label waiting = Labels.singleLine(texts.get("hosts.resolving"), "h-small", "h-muted");
        ObservableValue<Boolean> resolving = model.resolvingProperty();
        waiting.visibleProperty().bind(DelayedBusyIndicator.visibility(resolving));
        HBox buttons = new HBox(8, waiting, Labels.spacer(), cancel, addButton);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        invalidLinesLabel
                .visibleProperty()
                .bind(invalidLinesLabel.textProperty().isNotEmpty());
        invalidLinesLabel.managedProperty().bind(invalidLinesLabel.visibleProperty());
        invalidLinesLabel.setGraphic(Icon.WARNING.create("h-warn"));
        Card card = new Card(Icon.NODES, texts.get("hosts.title"), name, pasted, invalidLinesLabel, scroll, buttons);
        card.setPrefWidth(640);
        // Listen to the text, because an unparsable line does not change the candidates.
        model.pastedProperty().subscribe(text -> invalidLinesLabel.setText(describeInvalidLines(model.invalidLines())));
        model.sshConfigProperty()
                .subscribe(state -> show(model.candidatesProperty().get()));
        model.candidatesProperty().subscribe(this::show);
        model.selectedProperty()
                .subscribe(chosen -> addButton.setText(
                        texts.get(chosen.isEmpty() ? "hosts.add.none" : "hosts.add", Map.of("count", chosen.size()))));
        addButton
                .disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> !model.canAddSelected() || resolving.getValue(), model.selectedProperty(), resolving));
        return new ModalDialog("hosts-dialog", card, pasted, model::close);
    }

    private void show(List<Candidate> candidates) {
        List<Node> rows = new ArrayList<>();
        for (Source source : Source.values()) {
            List<Candidate> fromSource = candidates.stream()
                    .filter(candidate -> candidate.source() == source)
                    .toList();
            if (!fromSource.isEmpty()) {
                rows.add(Labels.wrapping(texts.get("hosts.source." + EnumIds.of(source)), "h-medium"));
                fromSource.forEach(candidate -> rows.add(createCheckBox(candidate)));
            }
        }
        model.problem().ifPresent(problem -> rows.add(ProblemView.of(problem, texts)));
        if (!model.unsupportedConfigLines().isEmpty()) {
            rows.add(Labels.wrapping(
                    texts.get("hosts.unsupported", Map.of("lines", model.unsupportedConfigLines())),
                    "h-small",
                    "h-muted"));
        }
        list.getChildren().setAll(rows);
    }

    private String describeInvalidLines(List<SshHostList.InvalidLine> lines) {
        String shown = lines.stream()
                .limit(MAX_INVALID_LINES)
                .map(line -> texts.get("hosts.invalid", Map.of("number", line.number(), "line", line.text())))
                .collect(Collectors.joining("\n"));
        return lines.size() <= MAX_INVALID_LINES
                ? shown
                : shown + "\n" + texts.get("hosts.invalid.more", Map.of("count", lines.size() - MAX_INVALID_LINES));
    }

    private CheckBox createCheckBox(Candidate candidate) {
        SshHost host = candidate.host();
        String details = Stream.of(
                        host.key().isEmpty() ? "" : texts.get("hosts.key", Map.of("key", host.key())),
                        host.jump().isEmpty() ? "" : texts.get("hosts.jump", Map.of("jump", host.jump())),
                        host.usesProxyCommand() ? texts.get("hosts.command") : "",
                        candidate.alreadyNode() ? texts.get("hosts.already-added") : "")
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
        CheckBox checkBox = new CheckBox(Stream.of(host.alias(), host.destination(), details)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("   ")));
        checkBox.setId("host-" + host.host().replace('.', '-'));
        checkBox.setMnemonicParsing(false);
        checkBox.setAccessibleText(checkBox.getText());
        Buttons.withHelp(checkBox, texts.get("help.host"));
        checkBox.setSelected(model.selectedProperty().get().contains(host));
        checkBox.setDisable(candidate.alreadyNode());
        checkBox.selectedProperty().addListener((observable, oldValue, newValue) -> model.setSelected(host, newValue));
        return checkBox;
    }
}
