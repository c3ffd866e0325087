// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.done;

import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.Desktop;
import dev.hearth.ui.wizard.InquiryRows;
import java.util.Map;
import java.util.Optional;

/** Pages that answer, and what a browser needs for them: a name in DNS, and trust in the home's own CA. */
final class PagesCard extends Column {
    PagesCard(Proof proof, PlatformSpec platform, DoneViewModel model, Desktop desktop) {
        Texts texts = model.texts();
        Card card = new Card(Icon.LINK, texts.get("done.pages"));
        card.setSpacing(9);
        for (Pages.Link link : proof.pages().links()) {
            String title = texts.get("done.link." + link.key(), Map.of("name", link.name()));
            card.getChildren()
                    .add(new Command("done-link-" + link.id(), link.url(), texts)
                            .opening(
                                    title,
                                    texts.get("done.open", Map.of("name", title)),
                                    () -> desktop.browse(link.url())));
        }
        Ipv4 address = proof.spec().addresses().traefik();
        Fact names = new Fact(
                Icon.INFO, "h-accent", Pages.names(platform, address, System.getProperty("os.name"), texts), "h-small");
        names.setId("done-names");
        card.getChildren().addAll(names, new Command("done-hosts", proof.pages().hosts(address), texts));
        if (proof.pages().ownAuthority()) {
            card.getChildren()
                    .addAll(
                            new Fact(Icon.CERTIFICATE, "h-accent", texts.get("done.authority"), "h-small"),
                            Buttons.says(
                                    Buttons.of(
                                            "done-authority-save",
                                            Icon.SAVE,
                                            texts.get("done.authority.save"),
                                            () -> desktop.save(
                                                            texts.get("done.authority.title"),
                                                            proof.spec().name() + "-ca.crt")
                                                    .ifPresent(model::saveAuthority)),
                                    texts.get("help.done-authority-save")),
                            new InquiryRows("done-authority-saved", texts.get("done.authority.saving"), texts)
                                    .of(
                                            model.authorityProperty(),
                                            file -> Optional.of(texts.get(
                                                    "done.authority.saved", Map.of("file", file.toString())))));
        }
        getChildren().add(card);
    }
}
