// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.secret;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * A sensitive value that is never exposed by {@code toString}, exceptions or serialization. Callers reveal the bytes as
 * late as possible and pass them to a stream.
 */
public final class Secret {
    private final byte[] utf8;

    private Secret(byte[] utf8) {
        this.utf8 = utf8;
    }

    public static Secret of(String value) {
        return new Secret(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Copies the bytes, so the caller may wipe its array. */
    public static Secret of(byte[] utf8) {
        return new Secret(utf8.clone());
    }

    /**
     * Returns a copy of the bytes, to be passed to a stream or a library. Callers must not keep the bytes in a string.
     */
    public byte[] reveal() {
        return utf8.clone();
    }

    /** Returns the value as a string, for libraries that accept nothing else. */
    public String revealText() {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    public boolean isEmpty() {
        return utf8.length == 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret that && MessageDigest.isEqual(utf8, that.utf8);
    }

    /** Returns a constant, so that the hash reveals nothing about the value. */
    @Override
    public int hashCode() {
        return 1;
    }

    @Override
    public String toString() {
        return "***";
    }
}
