// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.domain.problem.ProblemException;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS settings that trust only the kubeconfig's CA. fabric8's own trust managers add that CA to the JDK's, which would
 * let any public CA vouch for the API server.
 */
final class PinnedTls {
    private final KeyManager[] keyManagers;
    private final TrustManager[] trustManagers;

    private PinnedTls(KeyManager[] keyManagers, TrustManager[] trustManagers) {
        this.keyManagers = keyManagers;
        this.trustManagers = trustManagers;
    }

    static PinnedTls of(KubeconfigFile kubeconfig) throws ProblemException {
        return new PinnedTls(createKeyManagers(kubeconfig), createTrustManagers(kubeconfig));
    }

    void applyTo(HttpClient.Builder client) {
        client.sslContext(keyManagers, trustManagers);
    }

    private static KeyManager[] createKeyManagers(KubeconfigFile kubeconfig) throws ProblemException {
        try {
            return new KeyManager[] {
                ClientCertificateKeyManager.of(decode(kubeconfig.clientCertificate()), decode(kubeconfig.clientKey()))
            };
        } catch (GeneralSecurityException | RuntimeException e) {
            throw KubeconfigFile.unreadable("the client certificate or its key");
        }
    }

    private static TrustManager[] createTrustManagers(KubeconfigFile kubeconfig) throws ProblemException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null);
            for (Certificate ca : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(decode(kubeconfig.ca())))) {
                store.setCertificateEntry("ca" + store.size(), ca);
            }
            if (store.size() == 0) {
                throw KubeconfigFile.unreadable("no certificate in certificate-authority-data");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw KubeconfigFile.unreadable("certificate-authority-data");
        }
    }

    private static byte[] decode(String base64) throws ProblemException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw KubeconfigFile.unreadable("not base64");
        }
    }
}
