// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.ResponsiveColumns;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.InstantSource;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The Certificates page: the issuer and domain settings on the left, instructions and a test for the DNS credentials on
 * the right.
 */
public final class CertificatesPage implements WizardPage {
    /** Minimum width in pixels at which the form and the instructions are shown side by side. */
    private static final double TWO_COLUMN_MIN_WIDTH = 980;

    private final CertificatesViewModel model;
    private final CertificateIssuerCard names;
    private final ExternalServicesCard services;
    private final DnsCredentialTestCard credentialTest;

    private final Region view;

    public CertificatesPage(CertificatesViewModel model, Texts texts, InstantSource clock, DesktopIntegration desktop) {
        this.model = model;

        names = new CertificateIssuerCard(model, texts);
        services = new ExternalServicesCard(model.services(), texts);
        credentialTest = new DnsCredentialTestCard(model, texts, clock);
        VBox left = new VBox(16, names, services);
        DnsCredentialHelpCard guide = new DnsCredentialHelpCard(model, texts, desktop);
        VBox right = new VBox(16, guide, credentialTest);
        left.setPrefWidth(600);
        left.setMinWidth(600);
        right.setPrefWidth(400);
        right.setMinWidth(360);
        HBox.setHgrow(right, Priority.ALWAYS);

        view = ScrollablePage.wrap(new ResponsiveColumns(left, right, TWO_COLUMN_MIN_WIDTH));
        EscapeKeyHandler.install(view, model.credentialTest()::stop);
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        credentialTest.updateAge();
        return view;
    }

    @Override
    public void focus(FieldPath field) {
        if (field.path().equals(DnsProblemFieldMapper.CREDENTIAL_TEST)) {
            credentialTest.focusFirst();
        } else if (!names.focus(field) && !services.focus(field)) {
            focusFirst();
        }
    }

    @Override
    public void focusFirst() {
        names.focusFirst();
    }
}
