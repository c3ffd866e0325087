// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import dev.hearth.support.der.DerEncoder;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Creates the certificate for a sealing key as upstream's SignKey does (pkg/crypto/keys.go): X.509 version 3 (RFC
 * 5280), signed with SHA-256 and RSA. It is not used for trust and only carries the public key and its validity period.
 */
final class SelfSignedCertificate {
    private static final int SERIAL_BITS = 127;
    private static final int FIRST_GENERALIZED_TIME_YEAR = 2050;
    private static final DateTimeFormatter GENERALIZED_TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter UTC_TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final byte[] SHA256_RSA =
            DerEncoder.sequence(DerEncoder.oid(1, 2, 840, 113549, 1, 1, 11), DerEncoder.nullValue());

    private SelfSignedCertificate() {}

    static byte[] create(KeyPair keys, String commonName, Instant notBefore, Instant notAfter)
            throws GeneralSecurityException {
        byte[] name = DerEncoder.sequence(
                DerEncoder.set(DerEncoder.sequence(DerEncoder.oid(2, 5, 4, 3), DerEncoder.utf8String(commonName))));
        byte[] body = DerEncoder.sequence(
                DerEncoder.encode(0xa0, DerEncoder.integer(BigInteger.TWO)),
                DerEncoder.integer(new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0)),
                SHA256_RSA,
                name,
                DerEncoder.sequence(encodeTime(notBefore), encodeTime(notAfter)),
                name,
                keys.getPublic().getEncoded(),
                DerEncoder.encode(
                        0xa3,
                        DerEncoder.sequence(
                                // Key usage encipherOnly and the CA flag, as in upstream's certificates.
                                DerEncoder.sequence(
                                        DerEncoder.oid(2, 5, 29, 15),
                                        DerEncoder.booleanTrue(),
                                        DerEncoder.octetString(DerEncoder.bitString(0, new byte[] {0x01}))),
                                DerEncoder.sequence(
                                        DerEncoder.oid(2, 5, 29, 19),
                                        DerEncoder.booleanTrue(),
                                        DerEncoder.octetString(DerEncoder.sequence(DerEncoder.booleanTrue()))))));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(body);
        return DerEncoder.sequence(body, SHA256_RSA, DerEncoder.bitString(0, signature.sign()));
    }

    private static byte[] encodeTime(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC).getYear() < FIRST_GENERALIZED_TIME_YEAR
                ? DerEncoder.utcTime(UTC_TIME.format(instant))
                : DerEncoder.generalizedTime(GENERALIZED_TIME.format(instant));
    }
}
