// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.support.der.DerEncoder;
import dev.hearth.support.der.DerReader;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Provides a kubeconfig's client certificate and key to TLS. It avoids a KeyStore, which would encrypt and decrypt the
 * key and take longer than everything else before the first request.
 */
final class ClientCertificateKeyManager extends X509ExtendedKeyManager {
    private static final String ALIAS = "client";
    private static final Pattern PEM = Pattern.compile("-----BEGIN ((?:[A-Z]+ )?)PRIVATE KEY-----([^-]+)-----END");
    private static final int SEQUENCE = 0x30;

    private final PrivateKey key;
    private final X509Certificate[] chain;

    private ClientCertificateKeyManager(PrivateKey key, X509Certificate[] chain) {
        this.key = key;
        this.chain = chain;
    }

    /** Parses a certificate chain and a private key, both in PEM format. */
    static ClientCertificateKeyManager of(byte[] certificates, byte[] key) throws GeneralSecurityException {
        X509Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(certificates))
                .toArray(X509Certificate[]::new);
        Matcher pem = PEM.matcher(new String(key, StandardCharsets.US_ASCII));
        if (chain.length == 0 || !pem.find()) {
            throw new InvalidKeyException("the client certificate or its private key is missing");
        }
        PublicKey publicKey = chain[0].getPublicKey();
        byte[] content = Base64.getMimeDecoder().decode(pem.group(2));
        byte[] pkcs8 = pem.group(1).isEmpty() ? content : toPkcs8(content, publicKey.getEncoded());
        return new ClientCertificateKeyManager(
                KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)),
                chain);
    }

    /**
     * Wraps a key in PKCS #8. k3s writes keys without an algorithm identifier (RFC 5915). PKCS #8 needs one first (RFC
     * 5208), so it is copied from the public key (RFC 5280, 4.1.2.7).
     */
    private static byte[] toPkcs8(byte[] key, byte[] publicKey) {
        byte[] algorithm = new DerReader(publicKey).readNested(SEQUENCE).readElement(SEQUENCE);
        return DerEncoder.sequence(DerEncoder.integer(BigInteger.ZERO), algorithm, DerEncoder.octetString(key));
    }

    private @Nullable String aliasFor(String[] types) {
        return Arrays.asList(types).contains(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(types);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(types);
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.clone();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
        return null;
    }
}
