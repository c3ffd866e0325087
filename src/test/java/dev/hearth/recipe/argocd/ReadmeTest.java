// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.manifest.Documents;
import dev.hearth.port.Manifest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadmeTest {
    private final String text = text(new CertificateSource.PrivateCa(), new GitTarget.None());

    private static String text(CertificateSource certificates, GitTarget git) {
        return Readme.of(
                ArgoWorld.spec(),
                new PlatformSpec(
                        "home.arpa", certificates, git, new RecoverySpec("kit.age", null, null), List.of(), false));
    }

    /** A new app's namespace is not there, and Argo CD makes none unasked. */
    @Test
    void whatIsCopiedForANewAppGetsItsNamespace() {
        assertTrue(text.contains("add `- CreateNamespace=true` to its `syncOptions`"), text);
        assertFalse(text.contains("{"), text);
    }

    @Test
    void theIngressServesAPageUnderTheDomain() {
        Manifest ingress = Documents.manifest(Documents.parse(text.replaceAll("(?s).*```yaml\\n(.*?)```.*", "$1"))
                .getFirst());
        assertEquals("Ingress", ingress.ref().kind());
        assertTrue(ingress.yaml().contains("host: \"NAME.home.arpa\""), ingress.yaml());
    }

    /**
     * Browsers take no wildcard directly under home.arpa; one of an ACME server is for another domain, and serves it.
     */
    @Test
    void withAnAuthorityOfTheHomesOwnThatPageAsksForACertificate() {
        assertTrue(
                text.contains(
                        "    cert-manager.io/cluster-issuer: hearth-ca\n    cert-manager.io/usages: \"digital signature,key encipherment,server auth\"\nspec:\n  tls:\n    - hosts: [NAME.home.arpa]\n"),
                text);
        String acme = text(
                new CertificateSource.Acme(null, new DnsProvider.Cloudflare(), AcmeServers.LETS_ENCRYPT),
                new GitTarget.None());
        assertFalse(acme.contains("issuer") || acme.contains("tls") || acme.contains("{"), acme);
        assertTrue(acme.contains("no certificate"), acme);
    }

    @Test
    void aFolderIsFollowedByNobodyAndSaysSo() {
        String folder = text(new CertificateSource.PrivateCa(), new GitTarget.Folder("/home/ann/home"));
        assertTrue(folder.contains("follows nothing") && !folder.contains("push") && !folder.contains("{"), folder);
    }
}
