// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support.der;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads DER (ITU-T X.690) elements in sequence. Unexpected input causes an IllegalArgumentException. */
public final class DerReader {
    private static final int LONG_FORM = 0x80;
    /** Three length octets are enough for any certificate. */
    private static final int MAX_LENGTH_OCTETS = 3;

    private final ByteBuffer bytes;

    public DerReader(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    public boolean nextTagIs(int tag) {
        return bytes.hasRemaining() && (bytes.get(bytes.position()) & 0xff) == tag;
    }

    /** Returns the content of the next element. */
    public byte[] readContent(int tag) {
        if (!nextTagIs(tag)) {
            throw new IllegalArgumentException("expected DER tag %02x at offset %d".formatted(tag, bytes.position()));
        }
        try {
            bytes.get();
            byte[] content = new byte[readLength()];
            bytes.get(content);
            return content;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated DER element", e);
        }
    }

    /** Returns a reader for the content of the next element. */
    public DerReader readNested(int tag) {
        return new DerReader(readContent(tag));
    }

    /** Returns the next element, including its tag and length. */
    public byte[] readElement(int tag) {
        return DerEncoder.encode(tag, readContent(tag));
    }

    private int readLength() {
        int first = bytes.get() & 0xff;
        if (first < LONG_FORM) {
            return first;
        }
        int octets = first - LONG_FORM;
        if (octets == 0 || octets > MAX_LENGTH_OCTETS) {
            throw new IllegalArgumentException("unsupported DER length of " + octets + " octets");
        }
        byte[] length = new byte[octets];
        bytes.get(length);
        int value = new BigInteger(1, length).intValueExact();
        if (value > bytes.remaining()) {
            throw new IllegalArgumentException("truncated DER element");
        }
        return value;
    }
}
