// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An incomplete download, and the version of the upstream file that it belongs to. */
final class PartialDownload {
    private static final JsonMapper JSON = new JsonMapper();
    private final Path file;
    private final Path metadataFile;

    PartialDownload(Path file) {
        this.file = file;
        this.metadataFile = file.resolveSibling(file.getFileName() + ".json");
    }

    /**
     * A version of the upstream file.
     *
     * @param validator the strong ETag, or else Last-Modified (RFC 9110, section 13.1.5)
     * @param total the size of the complete file in bytes, or -1 if unknown
     */
    record Version(String validator, long total) {}

    Path file() {
        return file;
    }

    long size() throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    /** Returns the version that the downloaded bytes belong to, or empty if the download cannot be resumed. */
    Optional<Version> version() throws IOException {
        if (size() == 0 || !Files.exists(metadataFile)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(metadataFile), Version.class))
                    .filter(stored -> stored.validator() != null);
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /**
     * Discards the downloaded bytes and starts the given version. Without a version, the download cannot be resumed
     * later.
     */
    void begin(Optional<Version> version) throws IOException {
        discard();
        if (version.isPresent()) {
            AtomicFile.replace(metadataFile, JSON.writeValueAsBytes(version.get()));
        }
    }

    void discard() throws IOException {
        Files.deleteIfExists(metadataFile);
        Files.deleteIfExists(file);
    }

    /** Deletes the metadata after the file has been moved into the cache. */
    void markCompleted() throws IOException {
        Files.deleteIfExists(metadataFile);
    }
}
