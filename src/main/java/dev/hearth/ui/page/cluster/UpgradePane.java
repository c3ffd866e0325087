// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.release.KubernetesMinor;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogField;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.members.ClusterMember;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** Lists what an upgrade changes, and asks for the options of a minor version upgrade. */
final class UpgradePane extends VBox {
    private final UpgradeViewModel model;
    private final Texts texts;

    UpgradePane(UpgradeViewModel model, Runnable confirm, Texts texts) {
        super(14);
        this.model = model;
        this.texts = texts;
        model.offer().ifPresent(offer -> getChildren().add(versionList(offer)));
        model.intermediateMinor().ifPresent(minor -> getChildren().add(intermediateVersionField(minor, confirm)));
        if (model.changesMinorVersion()) {
            getChildren().add(compatibilityChecks());
        }
    }

    private Node versionList(UpgradeOffer offer) {
        VBox rows = new VBox(6);
        rows.setId("maintenance-versions");
        for (ClusterMember member : offer.members()) {
            Map<String, String> change = Map.of(
                    "node",
                    member.name(),
                    "from",
                    member.version(),
                    "to",
                    offer.target().toString());
            rows.getChildren().add(row(Icon.NODE, texts.get("maintenance.upgrade.node", change)));
        }
        if (!offer.components().isEmpty()) {
            Map<String, String> versions = Map.of("versions", HealthText.versions(offer.components(), texts));
            rows.getChildren().add(row(Icon.WRENCH, texts.get("maintenance.upgrade.then", versions)));
        }
        return rows;
    }

    private Node intermediateVersionField(KubernetesMinor minor, Runnable confirm) {
        Map<String, String> values = Map.of("minor", minor.toString());
        String hint = texts.get("maintenance.upgrade.intermediate.hint", values);
        TextField input = new TextField();
        input.setAccessibleHelp(hint);
        return new VBox(
                8,
                Labels.wrapping(hint),
                DialogField.of(
                        "maintenance-k3s-version",
                        input,
                        texts.get("maintenance.upgrade.version"),
                        model.k3sVersionProperty(),
                        confirm));
    }

    private Node compatibilityChecks() {
        CheckBox ignore = new CheckBox(texts.get("maintenance.upgrade.ignore"));
        ignore.setId("maintenance-ignore-compatibility");
        ignore.setAccessibleText(ignore.getText());
        ignore.setWrapText(true);
        ignore.selectedProperty().bindBidirectional(model.ignoreCompatibilityProperty());
        Buttons.withHelp(ignore, texts.get("help.maintenance-ignore-compatibility"));
        return new VBox(8, Labels.wrapping(texts.get("maintenance.upgrade.checks")), ignore);
    }

    private static Node row(Icon icon, String text) {
        return new IconText(icon, "h-accent", text, "h-small");
    }
}
