// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.secret.Secret;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SealingTest {
    private static final Secret VALUE = Secret.of("canary zwölf\0\n");

    @Test
    void unsealsUpstreamTestVectors() throws Exception {
        Properties vectors = new Properties();
        vectors.load(new StringReader(
                SealingKeyFixtures.resource("vectors.properties").revealText()));
        SealingKey key = SealingKeyFixtures.upstream();
        assertEquals(
                Optional.of(Secret.of("wJalrXUtnFEMI/K7MDENG")),
                key.unseal(vectors.getProperty("strict"), SealingScope.STRICT, "cert-manager", "dns-credential"));
        assertEquals(
                Optional.of(Secret.of("zwölf Boxkämpfer")),
                key.unseal(vectors.getProperty("namespace-wide"), SealingScope.NAMESPACE_WIDE, "argocd", "any"));
        assertEquals(
                Optional.of(Secret.of("")),
                key.unseal(vectors.getProperty("cluster-wide"), SealingScope.CLUSTER_WIDE, "any", "any"));
        assertEquals(
                Optional.empty(),
                key.unseal(vectors.getProperty("strict"), SealingScope.STRICT, "cert-manager", "renamed"));
        assertEquals(
                Optional.empty(),
                key.unseal(vectors.getProperty("strict"), SealingScope.STRICT, "moved", "dns-credential"));
        assertEquals(
                Optional.empty(),
                key.unseal(vectors.getProperty("namespace-wide"), SealingScope.NAMESPACE_WIDE, "moved", "any"));
    }

    @ParameterizedTest
    @EnumSource(SealingScope.class)
    void independentImplementationUnsealsValue(SealingScope scope) throws Exception {
        SealingKey key = SealingKeyFixtures.upstream();
        String sealed = key.certificate().seal(VALUE, scope, "ns", "name");
        String label = Map.of(
                        SealingScope.STRICT,
                        "ns/name",
                        SealingScope.NAMESPACE_WIDE,
                        "ns",
                        SealingScope.CLUSTER_WIDE,
                        "")
                .get(scope);
        assertArrayEquals(VALUE.reveal(), ReferenceDecryptor.decrypt(privateKey(key), sealed, label));
        assertTrue(sealed.startsWith("Ag"), "the value starts with the length of the RSA part, 512 bytes");
        assertNotEquals(sealed, key.certificate().seal(VALUE, scope, "ns", "name"));
    }

    @Test
    void rejectsCorruptValue() {
        SealingKey key = SealingKeyFixtures.upstream();
        String sealed = key.certificate().seal(VALUE, SealingScope.STRICT, "ns", "name");
        char last = sealed.charAt(sealed.length() - 5);
        String damaged = sealed.substring(0, sealed.length() - 5)
                + (last == 'A' ? 'B' : 'A')
                + sealed.substring(sealed.length() - 4);
        for (String text : List.of(damaged, "", "Ag", "AgAA", "no base64!", sealed.substring(0, 300))) {
            assertEquals(Optional.empty(), key.unseal(text, SealingScope.STRICT, "ns", "name"), text);
        }
    }

    @Test
    void sealsWithNewestKeyAndUnsealsWithAny() {
        SealingKeyRing keys = new SealingKeyRing(List.of(SealingKeyFixtures.upstream(), SealingKeyFixtures.newer()));
        assertEquals(SealingKeyFixtures.newer().certificate(), keys.newest().certificate());
        String old = SealingKeyFixtures.upstream().certificate().seal(VALUE, SealingScope.STRICT, "ns", "name");
        assertEquals(Optional.of(VALUE), keys.unseal(old, SealingScope.STRICT, "ns", "name"));
        String fresh = keys.seal(VALUE, SealingScope.STRICT, "ns", "name");
        assertEquals(Optional.of(VALUE), SealingKeyFixtures.newer().unseal(fresh, SealingScope.STRICT, "ns", "name"));
        assertEquals(Optional.empty(), SealingKeyFixtures.upstream().unseal(fresh, SealingScope.STRICT, "ns", "name"));
        assertThrows(IllegalArgumentException.class, () -> new SealingKeyRing(List.of()));
    }

    @Test
    void generatedKeyIsValidForTenYearsAndRoundTrips() throws Exception {
        SealingKey key = SealingKey.generate(Instant.parse("2027-03-01T00:00:00Z"), 2048);
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(
                        key.certificate().pem().getBytes(java.nio.charset.StandardCharsets.US_ASCII)));
        certificate.verify(certificate.getPublicKey());
        assertEquals(
                2048, ((RSAPublicKey) certificate.getPublicKey()).getModulus().bitLength());
        assertEquals(
                3650,
                Duration.between(
                                Instant.parse("2027-03-01T00:00:00Z"),
                                key.certificate().notAfter())
                        .toDays());
        assertTrue(key.certificate().notBefore().isBefore(Instant.parse("2027-03-01T00:00:00Z")));
        assertEquals(3, certificate.getVersion());
        assertTrue(certificate.getKeyUsage()[7], "encipherOnly");
        assertTrue(certificate.getBasicConstraints() >= 0);
        SealingKey reparsed = SealingKey.parse(Secret.of(key.certificate().pem()), key.privateKey());
        assertEquals(key.certificate(), reparsed.certificate());
        assertEquals(key.privateKey(), reparsed.privateKey());
    }

    @Test
    void usesGeneralizedTimeAfter2049() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(SealingKey.SIMULATION_BITS);
        KeyPair keys = generator.generateKeyPair();
        Instant until = Instant.parse("2051-06-07T08:09:10Z");
        byte[] der = SelfSignedCertificate.create(keys, "hearth", Instant.parse("2049-12-31T23:59:59Z"), until);
        X509Certificate certificate = (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        assertEquals(until, certificate.getNotAfter().toInstant());
        assertEquals(
                Instant.parse("2049-12-31T23:59:59Z"),
                certificate.getNotBefore().toInstant());
        assertDoesNotThrow(() -> certificate.verify(keys.getPublic()));
    }

    /**
     * A certificate that the controller generated in a real cluster. It has no issuer, which the JDK parser rejects.
     */
    @Test
    void parsesControllerCertificateWithoutIssuer() throws Exception {
        SealingCertificate certificate = SealingCertificate.parse(
                SealingKeyFixtures.resource("controller.crt").revealText());
        assertEquals("4ab67f551241ec8ab2dc58228404bb974f2c162661dd226af76d704121b369a2", certificate.fingerprint());
        assertEquals(Instant.parse("2026-11-23T12:06:32Z"), certificate.notBefore());
        assertEquals(Instant.parse("2036-11-20T12:06:32Z"), certificate.notAfter());
        assertEquals(SealingKeyFixtures.resource("controller.crt").revealText(), certificate.pem());
        assertTrue(certificate.seal(VALUE, SealingScope.STRICT, "ns", "name").startsWith("Ag"));
    }

    @Test
    void rejectsTruncatedOrCorruptCertificate() {
        byte[] der = PemBlock.parseFirst(
                        SealingKeyFixtures.resource("controller.crt").revealText())
                .content();
        for (int length = 0; length < der.length; length++) {
            String truncated = new PemBlock("CERTIFICATE", Arrays.copyOf(der, length)).encode();
            assertThrows(IllegalArgumentException.class, () -> SealingCertificate.parse(truncated));
        }
        // The offsets of the tags of the certificate, its body and its version.
        for (int offset : new int[] {0, 4, 8}) {
            byte[] damaged = der.clone();
            damaged[offset] ^= (byte) 0xff;
            String text = new PemBlock("CERTIFICATE", damaged).encode();
            assertThrows(IllegalArgumentException.class, () -> SealingCertificate.parse(text));
        }
    }

    @Test
    void parserAgreesWithJdk() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(SealingKey.SIMULATION_BITS);
        for (String end : List.of("2027-03-01T00:00:00Z", "2049-12-31T23:59:59Z", "2051-06-07T08:09:10Z")) {
            byte[] der = SelfSignedCertificate.create(
                    generator.generateKeyPair(), "hearth", Instant.parse("1999-12-31T23:59:59Z"), Instant.parse(end));
            X509Certificate jdkCertificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            SealingCertificate parsed = SealingCertificate.parse(new PemBlock("CERTIFICATE", der).encode());
            assertEquals(jdkCertificate.getNotBefore().toInstant(), parsed.notBefore());
            assertEquals(jdkCertificate.getNotAfter().toInstant(), parsed.notAfter());
            assertEquals(jdkCertificate.getPublicKey(), parsed.publicKey());
        }
    }

    @Test
    void rejectsMismatchedKeyWithoutLeakingIt() {
        Secret certificate = Secret.of(SealingKeyFixtures.newer().certificate().pem());
        IllegalArgumentException thrown = assertThrows(
                IllegalArgumentException.class,
                () -> SealingKey.parse(certificate, SealingKeyFixtures.resource("tls.key")));
        assertFalse(thrown.toString().contains("MII"));
        for (String text :
                List.of("", "-----BEGIN PRIVATE KEY-----\nY2FuYXJ5\n-----END PRIVATE KEY-----\n", "canary")) {
            IllegalArgumentException rejection =
                    assertThrows(IllegalArgumentException.class, () -> SealingKey.parse(certificate, Secret.of(text)));
            assertFalse((rejection + "" + rejection.getCause()).contains("anary"), rejection.toString());
        }
    }

    @Test
    void toStringNeverRevealsPrivateKey() {
        String text = SealingKeyFixtures.upstream() + " " + new SealingKeyRing(List.of(SealingKeyFixtures.upstream()))
                + " " + SealingKeyFixtures.upstream().privateKey();
        assertFalse(text.contains("PRIVATE") || text.contains("MII"), text);
    }

    private static RSAPrivateKey privateKey(SealingKey key) throws GeneralSecurityException {
        return (RSAPrivateKey) KeyFactory.getInstance("RSA")
                .generatePrivate(new PKCS8EncodedKeySpec(
                        PemBlock.parseFirst(key.privateKey().revealText()).content()));
    }
}
