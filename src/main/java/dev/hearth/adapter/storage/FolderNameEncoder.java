// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.checksum.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Encodes any text as a folder name that is valid on every file system. Different texts give different names. */
final class FolderNameEncoder {
    /** A longer name is truncated and ends in a hash of the whole text. File systems allow 255 characters. */
    private static final int MAX_LENGTH = 120;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private FolderNameEncoder() {}

    static String encode(String text) {
        if (text.isEmpty()) {
            return "_unnamed";
        }
        StringBuilder name = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xFF);
            // Upper-case letters are escaped too, because Windows and macOS ignore case.
            boolean safe = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
            name.append(safe ? String.valueOf(c) : "%" + HEX.toHexDigits(b));
        }
        if (name.length() > MAX_LENGTH) {
            return name.substring(0, MAX_LENGTH) + "_" + Sha256.hexOf(text).substring(0, 32);
        }
        return name.toString().matches("con|prn|aux|nul|(com|lpt)[0-9]") ? "_" + name : name.toString();
    }
}
