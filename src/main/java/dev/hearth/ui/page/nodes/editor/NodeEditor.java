// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.AdvancedSection;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.ChoiceRow;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.page.nodes.ssh.NodeConnectionStatus;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.collections.MapChangeListener;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.input.Clipboard;
import javafx.scene.layout.VBox;

/** Edits the selected node's name, address, role and SSH overrides, and tests its connection. */
public final class NodeEditor extends VBox {

    private final NodesViewModel model;
    private final DraftModel draft;
    private final Texts texts;
    private final List<TextRow> rows = new ArrayList<>();
    private final SshOverridePane sshOverride;
    private final Button testButton;
    private final VBox result = new VBox();
    private final Card card;

    public NodeEditor(NodesViewModel model, DraftModel draft, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        this.draft = draft;
        this.texts = texts;
        sshOverride = new SshOverridePane(model, texts, desktop);
        testButton = Buttons.of("test-connection", Icon.KEY, texts.get("nodes.test"), model::toggleConnectionTest);
        Buttons.withHelp(testButton, texts.get("help.test-connection"));
        TextRow name = row("nodes.name").required();
        TextRow host = row("nodes.host").required();
        AdvancedSection advanced = new AdvancedSection("nodes", texts);
        advanced.addOptional(row("nodes.address"), model.field("nodes.address"));
        advanced.add(sshOverride);
        advanced.expandWhen(model.overridingProperty());
        card = new Card(
                        Icon.NODE,
                        "",
                        name,
                        host,
                        new ChoiceRow(model.field("nodes.role"), "nodes.role", texts, "server", "agent"),
                        advanced,
                        result)
                .withHeaderControls(testButton);
        card.setSpacing(7);
        getChildren().add(card);
        host.input().setTextFormatter(new TextFormatter<>(this::interceptHostListPaste));
        model.selectedProperty().addListener((observable, oldValue, newValue) -> show());
        draft.draftProperty().addListener((observable, oldValue, newValue) -> show());
        model.connections().states().addListener((MapChangeListener<String, NodeConnectionStatus>) change -> show());
        show();
    }

    /**
     * Opens the host picker if the pasted text is more than a host name. Works for both the shortcut and the context
     * menu.
     */
    private TextFormatter.Change interceptHostListPaste(TextFormatter.Change change) {
        String text = change.getText().length() < 2
                ? ""
                : Optional.ofNullable(Clipboard.getSystemClipboard().getString())
                        .orElse("");
        // The text field strips line breaks, so compare without them.
        if (HostPickerViewModel.isHostList(text)
                && text.lines()
                        .collect(Collectors.joining())
                        .equals(change.getText().lines().collect(Collectors.joining()))) {
            change.setRange(change.getRangeStart(), change.getRangeStart());
            change.setText("");
            UiThread.runLater(() -> model.hostPicker().open(text));
        }
        return change;
    }

    private TextRow row(String key) {
        TextRow row = new TextRow(model.field(key), key, texts, "h-mono").compact();
        rows.add(row);
        return row;
    }

    public boolean focus(FieldPath field) {
        for (TextRow row : rows) {
            if (row.model().field().equals(field)) {
                row.focus();
                return true;
            }
        }
        return sshOverride.focus(field);
    }

    public TextField firstInput() {
        return rows.getFirst().input();
    }

    public void focusFirst() {
        firstInput().requestFocus();
    }

    private void show() {
        int index = model.selectedProperty().get();
        boolean hasSelection = index >= 0 && index < draft.get().nodes().size();
        setDisable(!hasSelection);
        card.title()
                .setText(
                        hasSelection
                                ? texts.get(
                                        "nodes.editor.title",
                                        Map.of(
                                                "name",
                                                draft.get().nodes().get(index).name()))
                                : texts.get("nodes.none"));
        result.getChildren().clear();
        if (hasSelection) {
            Node node = draft.get().nodes().get(index);
            NodeConnectionStatus connection = model.connections().statusOf(node);
            connection.problem().ifPresent(problem -> result.getChildren().add(new ProblemRow(problem, texts)));
            boolean testing = connection.state() == NodeConnectionStatus.State.TESTING;
            testButton.setText(texts.get(testing ? "nodes.test.stop" : "nodes.test"));
            testButton.setGraphic((testing ? Icon.CANCELLED : Icon.KEY).create());
        }
        result.setManaged(!result.getChildren().isEmpty());
    }
}
