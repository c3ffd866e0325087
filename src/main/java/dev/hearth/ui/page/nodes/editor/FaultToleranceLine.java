// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.Quorum;
import dev.hearth.i18n.QuorumText;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.nodes.ssh.DraftNodes;
import java.util.Map;
import javafx.scene.control.Label;

/** Shows the fault tolerance of the selected servers, even while other input is missing. */
final class FaultToleranceLine extends Label {
    FaultToleranceLine(NodesViewModel model) {
        setId("nodes-quorum");
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
        managedProperty().bind(visibleProperty());
        model.context().draft().draftProperty().subscribe(draft -> {
            Quorum quorum = new Quorum(
                    (int) draft.nodes().stream().filter(DraftNodes::isServer).count());
            setVisible(model.hasSelection() && quorum.servers() > 0);
            boolean good = quorum.isHighlyAvailable() && quorum.servers() % 2 == 1;
            String style = good ? "h-done" : "h-warn";
            setText(
                    good
                            ? model.context()
                                    .texts()
                                    .get(
                                            "nodes.quorum",
                                            Map.of(
                                                    "servers", quorum.servers(),
                                                    "tolerated", quorum.faultTolerance()))
                            : QuorumText.of(quorum, model.context().texts()));
            setGraphic((good ? Icon.OK : Icon.WARNING).create(style));
            getStyleClass().setAll("label", "h-medium", style);
        });
    }
}
