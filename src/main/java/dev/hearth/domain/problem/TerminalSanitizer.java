// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.util.regex.Pattern;

/** Makes untrusted text safe to print by removing characters that could control a terminal. */
public final class TerminalSanitizer {
    /** Includes the 8-bit (C1) control characters, which terminals also interpret. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]+");

    private TerminalSanitizer() {}

    /** Keeps newlines and tabs, and replaces other control characters with dots. */
    public static String sanitize(String text) {
        return CONTROL.matcher(text.replace("\r\n", "\n")).replaceAll(".");
    }
}
