// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support.der;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/** Encodes the few DER (ITU-T X.690) types that a key and a self-signed certificate need. */
public final class DerEncoder {
    private DerEncoder() {}

    public static byte[] booleanTrue() {
        return encode(0x01, new byte[] {(byte) 0xff});
    }

    public static byte[] nullValue() {
        return encode(0x05);
    }

    public static byte[] sequence(byte[]... parts) {
        return encode(0x30, parts);
    }

    public static byte[] set(byte[]... parts) {
        return encode(0x31, parts);
    }

    public static byte[] integer(BigInteger value) {
        return encode(0x02, value.toByteArray());
    }

    public static byte[] octetString(byte[]... parts) {
        return encode(0x04, parts);
    }

    /**
     * Encodes a BIT STRING.
     *
     * @param unused the number of unused trailing bits, 0 to 7
     */
    public static byte[] bitString(int unused, byte[] bytes) {
        return encode(0x03, new byte[] {(byte) unused}, bytes);
    }

    public static byte[] utf8String(String text) {
        return encode(0x0c, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a GeneralizedTime such as {@code 20261122152500Z}. */
    public static byte[] generalizedTime(String text) {
        return encode(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Encodes a UTCTime such as {@code 261122152500Z}, which certificates must use for dates before 2050 (RFC 5280,
     * 4.1.2.5).
     */
    public static byte[] utcTime(String text) {
        return encode(0x17, text.getBytes(StandardCharsets.US_ASCII));
    }

    public static byte[] oid(int... arcs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write((arcs[0] * 40) + arcs[1]);
        for (int i = 2; i < arcs.length; i++) {
            for (int shift = ((31 - Integer.numberOfLeadingZeros(Math.max(1, arcs[i]))) / 7) * 7;
                    shift >= 0;
                    shift -= 7) {
                out.write(((arcs[i] >> shift) & 0x7f) | (shift > 0 ? 0x80 : 0));
            }
        }
        return encode(0x06, out.toByteArray());
    }

    public static byte[] encode(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 6);
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            byte[] octets = BigInteger.valueOf(length).toByteArray();
            int leadingZero = octets[0] == 0 ? 1 : 0;
            out.write(0x80 | (octets.length - leadingZero));
            out.write(octets, leadingZero, octets.length - leadingZero);
        }
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
