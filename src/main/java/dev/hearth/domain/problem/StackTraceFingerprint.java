// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import dev.hearth.domain.checksum.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives a short, searchable code such as {@code 7QK2-M0ZD} from a stack trace, for use in bug reports. It depends on
 * exception types and method names but not on messages, line numbers or generated names, so it is stable across builds.
 */
public final class StackTraceFingerprint {
    /** Crockford's Base32 alphabet, in which no letter resembles a digit. */
    private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final int MAX_FRAMES = 12;

    private StackTraceFingerprint() {}

    public static String of(Throwable thrown) {
        StringBuilder stack = new StringBuilder();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (@Nullable Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
            stack.append(cause.getClass().getName()).append('\n');
            StackTraceElement[] frames = cause.getStackTrace();
            for (int i = 0; i < Math.min(MAX_FRAMES, frames.length); i++) {
                stack.append(frames[i].getClassName())
                        .append('.')
                        .append(frames[i].getMethodName())
                        .append('\n');
            }
        }
        String stable = stack.toString().replaceAll("\\$\\d+|\\$\\$Lambda.*?(?=\\.)|0x[0-9a-f]+", "");
        return encode(Sha256.newDigest().digest(stable.getBytes(StandardCharsets.UTF_8)));
    }

    private static String encode(byte[] digest) {
        StringBuilder code = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            code.append(i == 4 ? "-" : "").append(DIGITS.charAt(digest[i] & 31));
        }
        return code.toString();
    }
}
