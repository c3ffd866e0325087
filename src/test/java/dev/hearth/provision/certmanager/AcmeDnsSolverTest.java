// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.certmanager;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.platform.AcmeServers;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.Dns01Options;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.secret.Secret;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.provision.certmanager.manifest.AcmeIssuerManifests;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AcmeDnsSolverTest {
    private static final String FULL_DOMAIN = "8e5700ea.auth.example.org";
    private static final DnsProvider ACCOUNT = new DnsProvider.AcmeDns("https://auth.example.org", "user", FULL_DOMAIN);

    @Test
    void issuerRefersToAccountSecret() {
        KubernetesManifest issuer = AcmeIssuerManifests.production(new CertificateSource.Acme(
                null, ACCOUNT, AcmeServers.LETS_ENCRYPT, new Dns01Options(FULL_DOMAIN, false)));
        assertEquals(
                Map.of(
                        "dns01",
                        Map.of(
                                "acmeDNS",
                                Map.of(
                                        "host",
                                        "https://auth.example.org",
                                        "accountSecretRef",
                                        Map.of("name", "dns-credential", "key", "acmedns.json")))),
                new LiveObject(issuer.ref(), YamlDocuments.mutableContent(issuer))
                        .items("spec", "acme", "solvers")
                        .getFirst()
                        .content());
    }

    @Test
    void secretMapsDomainToAccount() throws Exception {
        String json = DnsCredentialFormat.of(ACCOUNT, "home.example.com")
                .wrap(Secret.of("a\"b\\c"))
                .revealText();
        assertEquals(
                Map.of(
                        "home.example.com",
                        Map.of(
                                "username",
                                "user",
                                "password",
                                "a\"b\\c",
                                "fulldomain",
                                FULL_DOMAIN,
                                "subdomain",
                                "8e5700ea")),
                new ObjectMapper().readValue(json, Map.class));
    }
}
