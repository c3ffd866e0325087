// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
 * The client certificate of a kubeconfig and its key, as TLS asks for them. Without a key store: that would encrypt the
 * key and decrypt it again, which takes longer than all else before the first request.
 */
final class ClientKey extends X509ExtendedKeyManager {
    private static final String NAME = "client";
    private static final Pattern PEM = Pattern.compile("-----BEGIN ((?:[A-Z]+ )?)PRIVATE KEY-----([^-]+)-----END");
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION = {0x02, 0x01, 0x00};

    private final PrivateKey key;
    private final X509Certificate[] chain;

    private ClientKey(PrivateKey key, X509Certificate[] chain) {
        this.key = key;
        this.chain = chain;
    }

    /** Both as PEM. */
    static ClientKey of(byte[] certificates, byte[] key) throws GeneralSecurityException {
        X509Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(certificates))
                .toArray(X509Certificate[]::new);
        Matcher pem = PEM.matcher(new String(key, StandardCharsets.US_ASCII));
        if (chain.length == 0 || !pem.find()) {
            throw new InvalidKeyException("no certificate or no key");
        }
        PublicKey own = chain[0].getPublicKey();
        byte[] content = Base64.getMimeDecoder().decode(pem.group(2));
        byte[] whole = pem.group(1).isEmpty() ? content : named(content, own.getEncoded());
        return new ClientKey(
                KeyFactory.getInstance(own.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(whole)), chain);
    }

    /**
     * k3s writes keys without the name of their algorithm (RFC 5915); PKCS #8 has it first (RFC 5208), just as the
     * public key has (RFC 5280, 4.1.2.7).
     */
    private static byte[] named(byte[] key, byte[] publicKey) {
        int name = content(publicKey, 0);
        int end = content(publicKey, name) + length(publicKey, name);
        return der(SEQUENCE, VERSION, Arrays.copyOfRange(publicKey, name, end), der(OCTETS, key));
    }

    /** Where the content of a DER value begins. */
    private static int content(byte[] der, int at) {
        return at + 2 + (der[at + 1] < 0 ? der[at + 1] & 0x7f : 0);
    }

    private static int length(byte[] der, int at) {
        int length = der[at + 1] < 0 ? 0 : der[at + 1];
        for (int i = at + 2; i < content(der, at); i++) {
            length = (length << 8) | (der[i] & 0xff);
        }
        return length;
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private @Nullable String alias(String[] types) {
        return Arrays.asList(types).contains(key.getAlgorithm()) ? NAME : null;
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(types);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(types);
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
        return new String[] {NAME};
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
