// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.input;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Undoes the typography that web pages, chat clients and word processors add to copied text. Never use it on secrets.
 */
public final class PastedText {
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern SPACE = Pattern.compile("\\p{Zs}");
    private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");
    private static final List<String> QUOTE_FAMILIES = List.of("\"“”„«»", "'‘’‚", "`");

    private PastedText() {}

    /** Returns a value such as a name or an address in its plain form, without surrounding spaces and quotes. */
    public static String clean(String text) {
        return trim(toPlain(text));
    }

    /**
     * Like {@link #clean}, but keeps the spaces around unquoted text, so that it can be applied while the user types.
     */
    public static String toPlain(String text) {
        String visible = INVISIBLE.matcher(text).replaceAll("");
        String plain = DASH.matcher(SPACE.matcher(visible).replaceAll(" ")).replaceAll("-");
        return isQuoted(plain.strip()) ? trim(plain) : plain;
    }

    /** Removes spaces, invisible characters and pairs of quotes from both ends, and leaves the rest unchanged. */
    public static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end) {
            if (isPadding(text.charAt(start))) {
                start++;
            } else if (isPadding(text.charAt(end - 1))) {
                end--;
            } else if (end - start > 1 && isQuotePair(text.charAt(start), text.charAt(end - 1))) {
                start++;
                end--;
            } else {
                break;
            }
        }
        return text.substring(start, end);
    }

    /** Returns whether nothing is left after {@link #trim}. */
    public static boolean isBlank(String text) {
        return trim(text).isEmpty();
    }

    private static boolean isQuoted(String text) {
        return text.length() > 1 && isQuotePair(text.charAt(0), text.charAt(text.length() - 1));
    }

    private static boolean isQuotePair(char first, char last) {
        return !Character.isLetterOrDigit(first)
                && QUOTE_FAMILIES.stream().anyMatch(quotes -> quotes.indexOf(first) >= 0 && quotes.indexOf(last) >= 0);
    }

    private static boolean isPadding(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || Character.getType(character) == Character.FORMAT;
    }
}
