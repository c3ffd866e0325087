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

class AuthoritiesTest {
    private static Set<X509Certificate> javas() throws GeneralSecurityException {
        TrustManagerFactory java = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        java.init((KeyStore) null);
        return Set.of(((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers());
    }

    /** One of a home's own, which no Java brings. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the system keeps them in no file")
    void thoseOfJavaAndOfThisComputerAreTrusted(@TempDir Path folder) throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = AuthoritiesTest.class.getResourceAsStream("artifact/localhost.p12")) {
            keys.load(in, "changeit".toCharArray());
        }
        X509Certificate own =
                (X509Certificate) keys.getCertificate(keys.aliases().nextElement());
        Path bundle = Files.writeString(
                folder.resolve("bundle.crt"), pem(Base64.getMimeEncoder().encodeToString(own.getEncoded())));
        Set<X509Certificate> trusted = Set.of(Authorities.keptAt(
                        List.of("StoreOfAnotherSystem", folder.resolve("absent").toString(), bundle.toString()))
                .getAcceptedIssuers());
        assertTrue(trusted.contains(own));
        assertTrue(trusted.containsAll(javas()));
        assertTrue(Set.of(Authorities.ofThisComputer().getAcceptedIssuers())
                .containsAll(SystemCertificates.all(SystemCertificates.PLACES)));
    }

    /** Argo CD has no others. */
    @Test
    void whereTheClusterMustTrustTooThisComputersDoNotCount() throws Exception {
        assertEquals(javas(), Set.of(Authorities.ofThePlan("").getAcceptedIssuers()));
    }

    @Test
    void aBundleIsReadPastWhatIsNoCertificate() throws Exception {
        X509Certificate one = Authorities.ofThePlan("").getAcceptedIssuers()[0];
        String whole = pem(Base64.getMimeEncoder().encodeToString(one.getEncoded()));
        assertEquals(
                List.of(one, one),
                SystemCertificates.read("# Home - CA\n" + whole + pem("AAAA") + "\n# end of it\n" + whole + "\n"));
        assertEquals(List.of(), SystemCertificates.read("none"));
    }

    private static String pem(String base64) {
        return "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n";
    }
}
