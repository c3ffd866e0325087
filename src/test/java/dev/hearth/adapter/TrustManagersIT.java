// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TrustManagersIT {
    private static Set<X509Certificate> jdkDefaultCas() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return Set.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /** Uses a private CA, which no JDK includes. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the system keeps them in no file")
    void trustsJdkAndSystemCas(@TempDir Path folder) throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = TrustManagersIT.class.getResourceAsStream("download/localhost.p12")) {
            keys.load(in, "changeit".toCharArray());
        }
        X509Certificate privateCa =
                (X509Certificate) keys.getCertificate(keys.aliases().nextElement());
        Path bundle = Files.writeString(
                folder.resolve("bundle.crt"), pem(Base64.getMimeEncoder().encodeToString(privateCa.getEncoded())));
        Set<X509Certificate> trusted = Set.of(TrustManagers.fromLocations(
                        List.of("StoreOfAnotherSystem", folder.resolve("absent").toString(), bundle.toString()))
                .getAcceptedIssuers());
        assertTrue(trusted.contains(privateCa));
        assertTrue(trusted.containsAll(jdkDefaultCas()));
        assertTrue(Set.of(TrustManagers.forSystem().getAcceptedIssuers())
                .containsAll(SystemCertificates.load(SystemCertificates.LOCATIONS)));
    }

    /**
     * Argo CD does not have the workstation's CAs, so Hearth must not trust them either for a host that both connect
     * to.
     */
    @Test
    void planTrustManagerIgnoresSystemCas() throws Exception {
        assertEquals(jdkDefaultCas(), Set.of(TrustManagers.forPlan("").getAcceptedIssuers()));
    }

    @Test
    void skipsInvalidEntriesInBundle() throws Exception {
        X509Certificate certificate = TrustManagers.forPlan("").getAcceptedIssuers()[0];
        String validPem = pem(Base64.getMimeEncoder().encodeToString(certificate.getEncoded()));
        assertEquals(
                List.of(certificate, certificate),
                SystemCertificates.parsePem(
                        "# Home - CA\n" + validPem + pem("AAAA") + "\n# end of it\n" + validPem + "\n"));
        assertEquals(List.of(), SystemCertificates.parsePem("none"));
    }

    private static String pem(String base64) {
        return "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n";
    }
}
