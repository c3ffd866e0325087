// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.access;

import dev.hearth.application.SetUpDns;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncStatusRows;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** Lists the web UIs and what a browser needs for them: DNS records and trust in the private CA. */
final class WebUiCard extends VBox {
    WebUiCard(
            ClusterSpec spec,
            PlatformSpec platform,
            WebUiLinks webUis,
            AccessViewModel model,
            DesktopIntegration desktop) {
        Texts texts = model.texts();
        Card card = new Card(Icon.LINK, texts.get("done.web-uis"));
        card.setSpacing(9);
        for (WebUiLinks.Link link : webUis.links()) {
            String title = texts.get("done.link." + link.key(), Map.of("name", link.name()));
            card.getChildren()
                    .add(new CopyableLine("done-link-" + link.id(), link.url(), texts)
                            .withOpenButton(
                                    title,
                                    texts.get("done.open", Map.of("name", title)),
                                    () -> desktop.browse(link.url())));
        }
        Ipv4 address = spec.addresses().traefik();
        IconText dnsHint = new IconText(
                Icon.INFO,
                "h-accent",
                WebUiLinks.dnsInstructions(platform, address, System.getProperty("os.name"), texts),
                "h-small");
        dnsHint.setId("done-names");
        List<Node> manual = List.of(dnsHint, new CopyableLine("done-hosts", webUis.hostsFileLine(address), texts));
        card.getChildren().addAll(manual);
        // If Hearth can create the record, that offer comes before the manual instructions.
        int position = card.getChildren().size() - (SetUpDns.canCreateRecord(platform) ? manual.size() : 0);
        card.getChildren().add(position, new DnsSetupPane(model.dnsSetup(), platform, address, texts));
        if (webUis.privateCa()) {
            card.getChildren()
                    .addAll(
                            new IconText(Icon.CERTIFICATE, "h-accent", texts.get("done.ca"), "h-small"),
                            Buttons.withHelp(
                                    Buttons.of(
                                            "done-ca-save",
                                            Icon.SAVE,
                                            texts.get("done.ca.save"),
                                            () -> desktop.chooseSaveFile(
                                                            texts.get("done.ca.title"), spec.name() + "-ca.crt")
                                                    .ifPresent(model::saveCaCertificate)),
                                    texts.get("help.done-ca-save")),
                            new AsyncStatusRows("done-ca-saved", texts.get("done.ca.saving"), texts)
                                    .bindTo(
                                            model.caExportProperty(),
                                            file -> Optional.of(
                                                    texts.get("done.ca.saved", Map.of("file", file.toString())))));
        }
        getChildren().add(card);
    }
}
