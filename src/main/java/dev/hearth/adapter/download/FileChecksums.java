// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.domain.checksum.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes SHA-256 checksums of files as 64 lower-case hex digits. */
final class FileChecksums {
    private static final int BUFFER_SIZE = 1 << 17;

    private FileChecksums() {}

    static String sha256(Path file) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        byte[] buffer = new byte[BUFFER_SIZE];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
