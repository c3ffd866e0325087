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
 * Whom Hearth trusts in TLS: the authorities that Java brings, and further ones. Those are this computer's, where
 * people add the one of their home or company; for a host that the cluster speaks to as well they are the plan's,
 * because the cluster knows no others.
 */
public final class Authorities {
    private static @Nullable X509TrustManager here;

    private Authorities() {}

    /** Made at first need: there are hundreds. */
    public static synchronized X509TrustManager ofThisComputer() {
        if (here == null) {
            here = keptAt(SystemCertificates.PLACES);
        }
        return here;
    }

    /** Who names javax.net.ssl.trustStore means that alone. */
    static X509TrustManager keptAt(List<String> places) {
        return javasAnd(
                System.getProperty("javax.net.ssl.trustStore") == null ? SystemCertificates.all(places) : List.of());
    }

    public static SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {ofThisComputer()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS", e);
        }
    }

    /** @param pem certificates of the authorities that it names; empty for none */
    public static X509TrustManager ofThePlan(String pem) {
        return javasAnd(SystemCertificates.read(pem));
    }

    private static X509TrustManager javasAnd(List<X509Certificate> more) {
        try {
            KeyStore all = KeyStore.getInstance(KeyStore.getDefaultType());
            all.load(null, null);
            for (X509Certificate one : Stream.concat(Stream.of(judge(null).getAcceptedIssuers()), more.stream())
                    .distinct()
                    .toList()) {
                all.setCertificateEntry(String.valueOf(all.size()), one);
            }
            return judge(all);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JVM's trust store cannot be read", e);
        }
    }

    /** @param authorities null for Java's own, or those of javax.net.ssl.trustStore */
    private static X509TrustManager judge(@Nullable KeyStore authorities) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
