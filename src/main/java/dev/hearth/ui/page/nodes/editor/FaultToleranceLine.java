// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.i18n.QuorumText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Icon;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows the fault tolerance of the entered servers, even while other input is missing. */
public final class FaultToleranceLine extends VBox {
    private final Texts texts;
    private final Label line = Labels.wrapping("", "h-small");

    public FaultToleranceLine(DraftModel draft, Texts texts) {
        this.texts = texts;
        line.setId("nodes-quorum");
        line.setGraphicTextGap(10);
        setAlignment(Pos.CENTER_LEFT);
        getChildren().add(line);
        draft.draftProperty().addListener((observable, oldValue, newValue) -> show(newValue));
        show(draft.get());
    }

    private void show(ClusterDraft draft) {
        int servers = (int) draft.nodes().stream()
                .filter(node -> !node.role().strip().equals("agent"))
                .count();
        setVisible(servers > 0);
        if (servers > 0) {
            Quorum quorum = new Quorum(servers);
            boolean good = quorum.isHighlyAvailable() && servers % 2 == 1;
            line.setText(QuorumText.of(quorum, texts));
            line.setGraphic((good ? Icon.OK : Icon.WARNING).create(good ? "h-done" : "h-warn"));
        }
    }
}
