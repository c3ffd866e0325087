// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import java.nio.charset.StandardCharsets;

/**
 * Converts TXT values to and from master file format (RFC 1035, 5.1): quoted strings of at most 255 bytes each. Route
 * 53 and Cloudflare use this format.
 */
final class TxtRecordCodec {
    private static final int MAX_STRING_BYTES = 255;

    private TxtRecordCodec() {}

    static String quote(String value) {
        StringBuilder text = new StringBuilder("\"");
        int length = 0;
        for (byte c : value.getBytes(StandardCharsets.UTF_8)) {
            if (length++ == MAX_STRING_BYTES) {
                text.append("\" \"");
                length = 1;
            }
            if (c == '"' || c == '\\') {
                text.append('\\').append((char) c);
            } else if (c < ' ' || c > '~') {
                text.append(String.format("\\%03o", c & 0xff));
            } else {
                text.append((char) c);
            }
        }
        return text.append('"').toString();
    }

    /**
     * Decodes a value. Unquoted text is returned unchanged. Three digits after a backslash are octal, as Route 53
     * writes them.
     */
    static String unquote(String text) {
        if (!text.startsWith("\"")) {
            return text;
        }
        byte[] bytes = new byte[text.length()];
        int length = 0;
        boolean inQuotes = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                inQuotes = !inQuotes;
            } else if (inQuotes && c == '\\' && text.substring(i + 1).matches("(?s)[0-3][0-7]{2}.*")) {
                bytes[length++] = (byte) Integer.parseInt(text.substring(i + 1, i + 4), 8);
                i += 3;
            } else if (inQuotes) {
                bytes[length++] = (byte) (c == '\\' && i + 1 < text.length() ? text.charAt(++i) : c);
            }
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
