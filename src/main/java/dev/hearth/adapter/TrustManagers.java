// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Builds the TLS trust managers, which trust the JDK's root CAs plus additional ones.
 *
 * <p>The additional CAs normally come from the workstation's trust store, where users add their private CA. For a host
 * that the cluster also connects to, such as the Git server, they come from the plan file instead, because the cluster
 * does not have the workstation's CAs.
 */
public final class TrustManagers {
    private static @Nullable X509TrustManager systemTrustManager;

    private TrustManagers() {}

    /**
     * Returns the trust manager for the workstation. It is created lazily because there are hundreds of certificates to
     * load.
     */
    public static synchronized X509TrustManager forSystem() {
        if (systemTrustManager == null) {
            systemTrustManager = fromLocations(SystemCertificates.LOCATIONS);
        }
        return systemTrustManager;
    }

    /**
     * Trusts the JDK's CAs and those at the given locations. If javax.net.ssl.trustStore is set, only that store is
     * trusted.
     */
    static X509TrustManager fromLocations(List<String> locations) {
        return jdkDefaultsPlus(
                System.getProperty("javax.net.ssl.trustStore") == null
                        ? SystemCertificates.load(locations)
                        : List.of());
    }

    public static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {forSystem()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    /**
     * Returns a trust manager for the JDK's CAs and the plan's.
     *
     * @param pem the CA certificates in the plan, or an empty string
     */
    public static X509TrustManager forPlan(String pem) {
        return jdkDefaultsPlus(SystemCertificates.parsePem(pem));
    }

    private static X509TrustManager jdkDefaultsPlus(List<X509Certificate> additional) {
        try {
            KeyStore trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
            trustStore.load(null, null);
            for (X509Certificate certificate : Stream.concat(
                            Stream.of(createTrustManager(null).getAcceptedIssuers()), additional.stream())
                    .distinct()
                    .toList()) {
                trustStore.setCertificateEntry(String.valueOf(trustStore.size()), certificate);
            }
            return createTrustManager(trustStore);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JVM's trust store cannot be read", e);
        }
    }

    /** @param trustStore the trusted CAs, or null for the JDK's default or javax.net.ssl.trustStore */
    private static X509TrustManager createTrustManager(@Nullable KeyStore trustStore) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trustStore);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
