// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.CachingVBox;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.ChoiceRow;
import dev.hearth.ui.control.KeychainCheckBox;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.layout.Region;

/** Form for the certificate issuer, the domain and the settings of the DNS provider. */
final class CertificateIssuerCard extends CachingVBox {
    private final CertificatesViewModel model;
    private final Texts texts;
    private final List<TextRow> rows = new ArrayList<>();
    private final Card card;

    CertificateIssuerCard(CertificatesViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        card = new Card(Icon.CERTIFICATE, texts.get("certificates.title"));
        card.setSpacing(9);
        card.getChildren()
                .add(new ChoiceRow(
                                model.field("certificates.provider"),
                                "certificates.provider",
                                texts,
                                DnsProviderOption.ALL.stream()
                                        .map(DnsProviderOption::id)
                                        .toArray(String[]::new))
                        .withLabelAbove());
        addTextRow("certificates.domain", provider -> true);
        addTextRow("certificates.email", provider -> provider != DnsProviderOption.PRIVATE_CA);
        addTextRow("certificates.route53.access-key-id", provider -> provider == DnsProviderOption.ROUTE53);
        addTextRow("certificates.rfc2136.server", provider -> provider == DnsProviderOption.RFC2136);
        addTextRow("certificates.rfc2136.key-name", provider -> provider == DnsProviderOption.RFC2136);
        addConditionalRow(
                new ChoiceRow(
                        model.field("certificates.rfc2136.algorithm"),
                        "certificates.rfc2136.algorithm",
                        texts,
                        "hmac-sha512",
                        "hmac-sha256"),
                provider -> provider == DnsProviderOption.RFC2136);
        add(
                TextRow.secret(model.field(CertificatesViewModel.CREDENTIAL), CertificatesViewModel.CREDENTIAL, texts),
                provider -> provider != DnsProviderOption.PRIVATE_CA);
        addConditionalRow(
                new KeychainCheckBox("certificates", model.draft(), texts),
                provider -> provider != DnsProviderOption.PRIVATE_CA);
        addTextRow("certificates.route53.zone", provider -> provider == DnsProviderOption.ROUTE53);
        addTextRow("certificates.route53.region", provider -> provider == DnsProviderOption.ROUTE53);
        getChildren().add(card);
    }

    boolean focus(FieldPath field) {
        for (TextRow row : rows) {
            if (row.isVisible() && row.model().field().equals(field)) {
                row.input().requestFocus();
                return true;
            }
        }
        return false;
    }

    private void addTextRow(String key, Predicate<DnsProviderOption> visibleFor) {
        boolean proportionalFont = key.equals("certificates.email");
        TextRow row = new TextRow(model.field(key), key, texts, proportionalFont ? "h-name" : "h-mono").compact();
        if (key.equals("certificates.domain")) {
            row.withDefault(model.providerProperty()
                    .map(provider -> provider == DnsProviderOption.PRIVATE_CA ? PlatformSpec.HOME_DOMAIN : ""));
        }
        add(row, visibleFor);
    }

    private void add(TextRow row, Predicate<DnsProviderOption> visibleFor) {
        rows.add(row);
        addConditionalRow(row, visibleFor);
    }

    private void addConditionalRow(Region row, Predicate<DnsProviderOption> visibleFor) {
        row.visibleProperty().bind(model.providerProperty().map(visibleFor::test));
        if (!row.managedProperty().isBound()) {
            row.managedProperty().bind(row.visibleProperty());
        }
        card.getChildren().add(row);
    }
}
