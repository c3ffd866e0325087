// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import dev.hearth.domain.secret.Secret;
import dev.hearth.support.der.DerEncoder;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * A Sealed Secrets key pair. Anyone who has it can decrypt everything that was sealed for it. {@code toString} prints
 * only the certificate.
 */
public final class SealingKey {
    /** The key size that upstream uses. */
    public static final int BITS = 4096;
    /** The smallest size that can wrap a session key. It is fast to generate but offers no security. */
    public static final int SIMULATION_BITS = 1024;
    /** Matches upstream's {@code --key-ttl}. */
    private static final Duration VALIDITY = Duration.ofDays(3650);
    /**
     * How far a new certificate is backdated. This allows for clock skew, because the controller ignores keys that are
     * not valid yet.
     */
    private static final Duration BACKDATING = Duration.ofHours(1);

    private static final byte[] RSA_ALGORITHM_ID =
            DerEncoder.sequence(DerEncoder.oid(1, 2, 840, 113549, 1, 1, 1), DerEncoder.nullValue());

    private final SealingCertificate certificate;
    private final RSAPrivateKey key;

    private SealingKey(SealingCertificate certificate, RSAPrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /**
     * Generates an RSA key with a certificate that is valid for ten years.
     *
     * @param bits {@link #BITS}, which takes seconds, or {@link #SIMULATION_BITS} for simulations and tests
     */
    public static SealingKey generate(Instant now, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(bits);
            KeyPair keys = generator.generateKeyPair();
            byte[] certificate =
                    SelfSignedCertificate.create(keys, "hearth", now.minus(BACKDATING), now.plus(VALIDITY));
            return new SealingKey(
                    SealingCertificate.parse(new PemBlock("CERTIFICATE", certificate).encode()),
                    (RSAPrivateKey) keys.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to generate an RSA key", e);
        }
    }

    /**
     * Generates a key that is dated after the existing ones, because the key with the newest certificate is used for
     * sealing.
     */
    public static SealingKey generateAfter(SealingKeyRing existing, Instant now, int bits) {
        Instant next =
                existing.newest().certificate().notBefore().plus(BACKDATING).plusSeconds(1);
        return generate(next.isAfter(now) ? next : now, bits);
    }

    /**
     * Parses {@code tls.crt} and {@code tls.key}. The key may be in PKCS #8, or in PKCS #1 as the controller writes it.
     *
     * @throws IllegalArgumentException if they cannot be parsed or do not match
     */
    public static SealingKey parse(Secret certificate, Secret privateKey) {
        SealingCertificate parsed = SealingCertificate.parse(certificate.revealText());
        RSAPrivateKey key = parsePrivateKey(PemBlock.parseFirst(privateKey.revealText()));
        if (!key.getModulus().equals(parsed.publicKey().getModulus())) {
            throw new IllegalArgumentException("The private key does not match the certificate");
        }
        return new SealingKey(parsed, key);
    }

    private static RSAPrivateKey parsePrivateKey(PemBlock pem) {
        byte[] pkcs8 = pem.label().equals("RSA PRIVATE KEY")
                ? DerEncoder.sequence(
                        DerEncoder.integer(BigInteger.ZERO), RSA_ALGORITHM_ID, DerEncoder.octetString(pem.content()))
                : pem.content();
        try {
            return (RSAPrivateKey) KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException e) {
            // The cause is omitted because its message may quote the key.
            throw new IllegalArgumentException("Invalid RSA private key");
        }
    }

    public SealingCertificate certificate() {
        return certificate;
    }

    /** Returns the private key as PKCS #8 in PEM format. */
    public Secret privateKey() {
        return Secret.of(new PemBlock("PRIVATE KEY", key.getEncoded()).encode());
    }

    /** Decrypts a value. Returns empty if it was sealed for another key or scope, or is corrupt. */
    public Optional<Secret> unseal(String sealed, SealingScope scope, String namespace, String name) {
        try {
            return Optional.of(Secret.of(
                    HybridCipher.decrypt(key, Base64.getDecoder().decode(sealed), scope.label(namespace, name))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return certificate.toString();
    }
}
