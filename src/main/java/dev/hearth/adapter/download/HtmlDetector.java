// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/**
 * Detects HTML pages, which captive portals, proxies and repository index pages return in place of the requested file.
 */
final class HtmlDetector {
    static final String MEDIA_TYPE = "text/html";
    private static final int SNIFF_BYTES = 512;

    private HtmlDetector() {}

    static boolean hasHtmlContentType(HttpHeaders headers) {
        String type = headers.firstValue("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        return type.startsWith(MEDIA_TYPE) || type.startsWith("application/xhtml");
    }

    static boolean looksLikeHtml(byte[] content) {
        String head = new String(
                        Arrays.copyOf(content, Math.min(SNIFF_BYTES, content.length)), StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT);
        String text = head.startsWith("\u00ef\u00bb\u00bf") ? head.substring(3).strip() : head.strip();
        return text.startsWith("<!doctype html") || text.startsWith("<html");
    }

    static boolean looksLikeHtml(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return looksLikeHtml(in.readNBytes(SNIFF_BYTES));
        }
    }
}
