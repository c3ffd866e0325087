// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextArea;
import dev.hearth.ui.control.CopyableTextField;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.DesktopIntegration;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Explains how to create the DNS credential and its minimum permissions, or what using a private CA implies. */
final class DnsCredentialHelpCard extends VBox {
    private final CertificatesViewModel model;
    private final Texts texts;
    private final Card card;
    private final Label instructions = Labels.wrapping("");
    private final CopyableTextField providerUrl;
    private final CopyableTextArea permission;
    private final HBox link;
    private final VBox privateCaNotes;

    DnsCredentialHelpCard(CertificatesViewModel model, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        this.texts = texts;
        providerUrl = new CopyableTextField("provider-page", texts.get("certificates.page"), "", texts);
        permission = new CopyableTextArea("provider-permission", texts.get("certificates.permission"), texts);
        Button open = Buttons.of(
                "provider-open",
                Icon.LINK,
                texts.get("certificates.open"),
                () -> desktop.browse(model.providerProperty().get().credentialUrl()));
        link = new HBox(8, providerUrl, open);
        HBox.setHgrow(providerUrl, Priority.ALWAYS);
        privateCaNotes = new VBox(
                8,
                new IconText(Icon.OK, "h-done", texts.get("certificates.own.good")),
                new IconText(Icon.WARNING, "h-warn", texts.get("certificates.own.trust")),
                new IconText(Icon.INFO, "h-muted", texts.get("certificates.own.later")));
        card = new Card(Icon.KEY, "", privateCaNotes, instructions, link, permission);
        card.setSpacing(10);
        getChildren().add(card);
        model.certificatesProperty().subscribe(this::show);
    }

    private void show(Certificates certificates) {
        DnsProviderOption provider = DnsProviderOption.of(certificates);
        boolean privateCa = provider == DnsProviderOption.PRIVATE_CA;
        card.title().setText(texts.get(privateCa ? "certificates.own.title" : "certificates.guide.title"));
        privateCaNotes.setVisible(privateCa);
        privateCaNotes.setManaged(privateCa);
        for (javafx.scene.Node node : java.util.List.of(instructions, link, permission)) {
            node.setVisible(!privateCa);
            node.setManaged(!privateCa);
        }
        if (!privateCa) {
            instructions.setText(texts.get("certificates.guide." + provider.id()));
            providerUrl.setText(provider.credentialUrl());
            String text = provider.minimumPermissions(model.certificates());
            permission.setVisible(!text.isEmpty());
            permission.setManaged(!text.isEmpty());
            permission.setContent(text, Math.min(9, (int) text.lines().count() + 1));
        }
    }
}
