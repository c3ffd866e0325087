// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A trust manager that accepts any certificate in order to inspect it.
 *
 * <p>No secret is ever sent over such a connection, and nothing received is trusted. It only shows what a verifying
 * client would encounter.
 */
final class InspectingTrustManager extends X509ExtendedTrustManager {
    private volatile @Nullable X509Certificate serverCertificate;
    private final SSLSocketFactory socketFactory = createSocketFactory(this);

    /** Returns the server's leaf certificate, if a handshake got that far. */
    Optional<X509Certificate> serverCertificate() {
        return Optional.ofNullable(serverCertificate);
    }

    /**
     * Returns a factory with its own SSL context, so that no handshake resumes a session from an earlier inspection.
     */
    SSLSocketFactory socketFactory() {
        return socketFactory;
    }

    private static SSLSocketFactory createSocketFactory(TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has TLS", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
        serverCertificate = chain[0];
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
        serverCertificate = chain[0];
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
        serverCertificate = chain[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
