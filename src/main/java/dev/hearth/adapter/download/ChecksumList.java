// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release's checksum file, with lines of the form {@code <sha256> <file name>} as sha256sum writes them. The binary
 * marker and directory prefixes are allowed.
 */
final class ChecksumList {
    private static final Pattern LINE = Pattern.compile("\\\\?([0-9a-fA-F]{64})[ \\t]+\\*?(?:.*/)?([^/]+)");

    private final String lines;

    ChecksumList(byte[] content) {
        this.lines = new String(content, StandardCharsets.UTF_8);
    }

    /**
     * Returns the checksum of the file at the URL, or empty if the file is not listed or is listed with two different
     * checksums.
     */
    Optional<String> findChecksum(URI file) {
        String path = file.getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        List<String> checksums = lines.lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(Matcher::matches)
                .filter(line -> line.group(2).equals(name))
                .map(line -> line.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        return checksums.size() == 1 ? Optional.of(checksums.getFirst()) : Optional.empty();
    }
}
