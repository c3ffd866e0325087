// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes cached files that have not been used for a long time, such as the k3s binaries of earlier versions.
 *
 * <p>Each use is recorded in {@code used/<sha256>}. The file's own timestamps cannot serve, because a change of its
 * modification time triggers a new verification, and many file systems do not record access times.
 */
record CachePruner(Path root) {
    private static final Logger LOG = LoggerFactory.getLogger(CachePruner.class);

    private static final Duration MAX_UNUSED = Duration.ofDays(90);
    private static final Duration MAX_PARTIAL_AGE = Duration.ofDays(14);

    /** Records that a file in {@code content/} is in use. A read-only cache is not an error. */
    void recordUse(Path file) {
        try {
            Path marker = markerOf(file);
            if (isOlderThan(marker, Duration.ofDays(1))) {
                Files.createDirectories(root.resolve("used"));
                Files.writeString(marker, Instant.now().toString());
            }
        } catch (IOException e) {
            LOG.debug("Cannot record the use of {}", file, e);
        }
    }

    /** Deletes unused files and abandoned partial downloads. A failure only leaves files for the next call. */
    void prune() {
        try {
            for (Path file : list("content")) {
                if (isOlderThan(file, MAX_UNUSED) && isOlderThan(markerOf(file), MAX_UNUSED)) {
                    Files.deleteIfExists(file);
                    Files.deleteIfExists(markerOf(file));
                }
            }
            for (Path file : list("part")) {
                // Deleting a lock file would let two processes lock different files of the same name.
                if (!file.toString().endsWith(".lock") && isOlderThan(file, MAX_PARTIAL_AGE)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot prune the download cache", e);
        }
    }

    private List<Path> list(String folder) throws IOException {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private Path markerOf(Path file) {
        return root.resolve("used").resolve(String.valueOf(file.getFileName()));
    }

    /** A missing file counts as old. */
    private static boolean isOlderThan(Path file, Duration age) throws IOException {
        return !Files.exists(file)
                || Files.getLastModifiedTime(file)
                        .toInstant()
                        .isBefore(Instant.now().minus(age));
    }
}
