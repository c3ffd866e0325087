// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.FormPage;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.WizardPage;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The DNS & certificates page: the issuer, the domain and the credential test, beside instructions. */
public final class CertificatesPage implements WizardPage {
    private final CertificateIssuerCard names;
    private final ExternalServicesCard services;
    private final DnsCredentialTestPane credentialTest;
    private final Button testLater;
    private final Region view;

    public CertificatesPage(CertificatesViewModel model, Texts texts, DesktopIntegration desktop) {
        names = new CertificateIssuerCard(model, texts);
        services = new ExternalServicesCard(model.services(), texts);
        credentialTest = new DnsCredentialTestPane(model, texts);
        // Above the Advanced section, which would push the result out of view.
        names.getChildren().add(names.getChildren().size() - 1, credentialTest);
        testLater = Buttons.withHelp(
                Buttons.link("dns-test-later", texts.get("dns-test.later"), model::skipTest),
                texts.get("help.dns-test-later"));
        testLater.visibleProperty().bind(model.primaryText().map(text -> !text.isEmpty()));
        testLater.managedProperty().bind(testLater.visibleProperty());
        VBox privateCa = FormPage.helpCard(
                texts,
                "certificates.own.title",
                "certificates.own.good",
                "certificates.own.trust",
                "certificates.own.later");
        privateCa.visibleProperty().bind(credentialTest.visibleProperty().not());
        view = FormPage.of(
                "certificates",
                texts,
                List.of(names, services),
                List.of(privateCa, DnsCredentialHelpCard.of(model, texts, desktop)));
        EscapeKeyHandler.install(view, model.credentialTest()::stop);
    }

    @Override
    public Node view() {
        return view;
    }

    @Override
    public Optional<Node> footerStart() {
        return Optional.of(testLater);
    }

    @Override
    public void focus(FieldPath field) {
        if (field.path().equals(DnsProblemFieldMapper.CREDENTIAL_TEST)) {
            credentialTest.focusButton();
        } else if (!names.focus(field) && !services.focus(field)) {
            focusFirst();
        }
    }

    @Override
    public void focusFirst() {
        names.focusFirst();
    }
}
