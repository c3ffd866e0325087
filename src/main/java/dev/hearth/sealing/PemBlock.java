// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A PEM block (RFC 7468). Exceptions never include its content. */
final class PemBlock {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");

    private final String label;
    private final byte[] content;

    PemBlock(String label, byte[] content) {
        this.label = label;
        this.content = content;
    }

    /**
     * Parses the first block of a text.
     *
     * @throws IllegalArgumentException if there is none
     */
    static PemBlock parseFirst(String text) {
        Matcher block = BLOCK.matcher(text);
        if (!block.find()) {
            throw new IllegalArgumentException("no PEM block");
        }
        return new PemBlock(block.group(1), Base64.getMimeDecoder().decode(block.group(2)));
    }

    String label() {
        return label;
    }

    byte[] content() {
        return content;
    }

    /** Returns the PEM text, which is as sensitive as the content. */
    String encode() {
        String base64 = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    }
}
