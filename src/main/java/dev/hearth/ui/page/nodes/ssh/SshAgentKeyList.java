// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.i18n.Texts;
import dev.hearth.port.LocalSshSettings.AgentKey;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lists the SSH agent's keys with their fingerprints, or explains what to do if there is no agent or key. */
public final class SshAgentKeyList extends HBox {
    private final Texts texts;
    private final VBox rows = new VBox(3);

    public SshAgentKeyList(String id, SshAgentKeys keys, Texts texts) {
        this.texts = texts;
        setId(id);
        HBox.setHgrow(rows, Priority.ALWAYS);
        getChildren().addAll(Labels.singleLine(texts.get("agent.keys"), "h-field-label"), rows);
        getStyleClass().add("h-field");
        managedProperty().bind(visibleProperty());
        visibleProperty().subscribe(shown -> {
            if (shown) {
                keys.refresh();
            }
        });
        keys.stateProperty()
                .addListener(
                        (observable, oldValue, newValue) -> newValue.value().ifPresent(this::show));
        keys.stateProperty().getValue().value().ifPresent(this::show);
    }

    private void show(Optional<List<AgentKey>> keys) {
        if (keys.isEmpty() || keys.get().isEmpty()) {
            Label warning = Labels.wrapping(texts.get(keys.isEmpty() ? "agent.none" : "agent.empty"), "h-small");
            warning.setGraphic(Icon.WARNING.create("h-warn"));
            rows.getChildren().setAll(warning);
            return;
        }
        rows.getChildren().setAll(keys.get().stream().map(this::row).toList());
    }

    private VBox row(AgentKey key) {
        Label name = Labels.singleLine(
                texts.get("agent.key", Map.of("kind", key.kind().replaceFirst("^ssh-", ""), "comment", key.comment())),
                "h-small",
                "h-medium");
        Label fingerprint = Labels.wrapping(key.fingerprint(), "h-mono", "h-small", "h-muted");
        VBox row = new VBox(0, name, fingerprint);
        row.setAccessibleText(name.getText() + " " + key.fingerprint());
        return row;
    }
}
