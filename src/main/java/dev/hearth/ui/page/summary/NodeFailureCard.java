// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.Map;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Explains what happens when a node of this cluster fails, and what to do then. */
final class NodeFailureCard extends VBox {
    NodeFailureCard(BuildSummary summary, String quorum, ObservableValue<String> failoverText, Texts texts) {
        Label quorumLabel = Labels.wrapping(quorum, "h-small");
        quorumLabel.setId("done-quorum");
        Card card = new Card(Icon.SHIELD, texts.get("done.failure"), quorumLabel);
        card.setSpacing(9);
        PlatformSpec platform = summary.spec().platform();
        if (platform != null && summary.spec().nodes().size() > 1) {
            Label ingressLabel = Labels.wrapping(
                    texts.get(
                                    "done.failure.ingress",
                                    Map.of(
                                            "address",
                                            summary.spec().addresses().traefik().toString()))
                            + " "
                            + texts.get(platform.highAvailability() ? "done.failure.argo.ha" : "done.failure.argo.one"),
                    "h-small");
            ingressLabel.setId("done-failure-ingress");
            card.getChildren().add(ingressLabel);
        }
        if (summary.quorum().faultTolerance() > 0 && summary.spec().apiNode().isEmpty()) {
            Label failoverLabel = Labels.wrapping("", "h-small");
            failoverLabel.setId("done-failover-test");
            failoverLabel.textProperty().bind(failoverText);
            card.getChildren().add(failoverLabel);
        }
        card.getChildren().add(Labels.wrapping(texts.get("done.failure.advice"), "h-small"));
        if (platform != null) {
            String keptAt = platform.recovery().backupLocation();
            Label recoveryKitLabel = Labels.wrapping(
                    texts.get(
                            keptAt == null ? "done.failure.kit" : "done.failure.kit.kept",
                            Map.of(
                                    "majority",
                                    Integer.toString(summary.quorum().majority()),
                                    "file",
                                    platform.recovery().file(),
                                    "kept",
                                    keptAt == null ? "" : keptAt)),
                    "h-small");
            recoveryKitLabel.setId("done-failure-kit");
            card.getChildren().add(recoveryKitLabel);
        }
        getChildren().add(card);
    }
}
