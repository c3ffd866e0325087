// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.secret.Secret;
import dev.hearth.support.der.DerReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;

/**
 * The certificate of a sealing key, which can seal values but not unseal them. It is parsed manually (RFC 5280, 4.1),
 * because the controller's certificates have no issuer and Java rejects those.
 */
public final class SealingCertificate {
    private static final int SEQUENCE = 0x30;
    private static final int INTEGER = 0x02;
    private static final int VERSION = 0xa0;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private final byte[] encoded;
    private final RSAPublicKey key;
    private final Instant notBefore;
    private final Instant notAfter;

    private SealingCertificate(byte[] encoded, RSAPublicKey key, Instant notBefore, Instant notAfter) {
        this.encoded = encoded;
        this.key = key;
        this.notBefore = notBefore;
        this.notAfter = notAfter;
    }

    /** @throws IllegalArgumentException if the text is not an RSA certificate in PEM format */
    public static SealingCertificate parse(String pem) {
        byte[] encoded = new DerReader(PemBlock.parseFirst(pem).content()).readElement(SEQUENCE);
        DerReader body = new DerReader(encoded).readNested(SEQUENCE).readNested(SEQUENCE);
        if (body.nextTagIs(VERSION)) {
            body.readContent(VERSION);
        }
        body.readContent(INTEGER);
        body.readContent(SEQUENCE);
        body.readContent(SEQUENCE);
        DerReader validity = body.readNested(SEQUENCE);
        Instant notBefore = readTime(validity);
        Instant notAfter = readTime(validity);
        body.readContent(SEQUENCE);
        try {
            if (KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(body.readElement(SEQUENCE)))
                    instanceof RSAPublicKey key) {
                return new SealingCertificate(encoded, key, notBefore, notAfter);
            }
            throw new IllegalArgumentException("The certificate does not contain an RSA public key");
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("The certificate does not contain an RSA public key", e);
        }
    }

    /** Two-digit years are in the range 1950 to 2049 (RFC 5280, 4.1.2.5.1). */
    private static Instant readTime(DerReader validity) {
        String text;
        if (validity.nextTagIs(UTC_TIME)) {
            String digits = new String(validity.readContent(UTC_TIME), StandardCharsets.US_ASCII);
            text = (digits.compareTo("50") < 0 ? "20" : "19") + digits;
        } else {
            text = new String(validity.readContent(GENERALIZED_TIME), StandardCharsets.US_ASCII);
        }
        try {
            return LocalDateTime.parse(text, DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT))
                    .toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("Invalid validity date in the certificate", e);
        }
    }

    /** Returns the value for {@code spec.encryptedData}. The result differs on every call. */
    public String seal(Secret value, SealingScope scope, String namespace, String name) {
        return Base64.getEncoder()
                .encodeToString(HybridCipher.encrypt(key, value.reveal(), scope.label(namespace, name)));
    }

    public String pem() {
        return new PemBlock("CERTIFICATE", encoded).encode();
    }

    public Instant notBefore() {
        return notBefore;
    }

    public Instant notAfter() {
        return notAfter;
    }

    /** Returns the SHA-256 of the certificate as 64 hex digits. */
    public String fingerprint() {
        return Sha256.hexOf(encoded);
    }

    RSAPublicKey publicKey() {
        return key;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SealingCertificate that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        return "sha256 " + fingerprint().substring(0, 12) + " from " + notBefore();
    }
}
