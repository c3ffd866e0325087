// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.Quorum;
import dev.hearth.i18n.QuorumText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.ssh.DraftNodes;
import java.util.Map;
import javafx.scene.control.Label;

/** Shows the fault tolerance of the selected servers, even while other input is missing, or how many to select. */
final class FaultToleranceLine extends Label {
    FaultToleranceLine(NodesViewModel model) {
        setId("nodes-quorum");
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
        managedProperty().bind(visibleProperty());
        Texts texts = model.context().texts();
        model.context().draft().draftProperty().subscribe(draft -> {
            Quorum quorum = new Quorum(
                    (int) draft.nodes().stream().filter(DraftNodes::isServer).count());
            setVisible(draft.nodes().isEmpty() || (model.hasSelection() && quorum.servers() > 0));
            if (draft.nodes().isEmpty()) {
                show(texts.get("nodes.quorum.none"), Icon.INFO, "h-muted");
            } else if (quorum.isHighlyAvailable() && quorum.servers() % 2 == 1) {
                Map<String, ?> values = Map.of("servers", quorum.servers(), "tolerated", quorum.faultTolerance());
                show(texts.get("nodes.quorum", values), Icon.OK, "h-done");
            } else {
                show(QuorumText.of(quorum, texts), Icon.WARNING, "h-warn");
            }
        });
    }

    private void show(String text, Icon icon, String style) {
        setText(text);
        setGraphic(icon.create(style));
        getStyleClass().setAll("label", "h-medium", style);
    }
}
