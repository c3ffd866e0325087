// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches text derived from downloads, so that the same Hearth build does not have to derive it again.
 *
 * <p>Each entry is stored in {@code made/<sha256 of build ID and key>} as a CRC32C checksum followed by the text.
 * Nothing is cached when Hearth runs from class files, which may change.
 */
record DerivedArtifactCache(Path folder, Optional<String> buildId) {
    private static final Logger LOG = LoggerFactory.getLogger(DerivedArtifactCache.class);

    /** Returns the cache for the running build, which is identified by its JAR file. */
    static DerivedArtifactCache in(Path cache) {
        return new DerivedArtifactCache(cache.resolve("made"), currentBuildId());
    }

    /** Locates the JAR through a resource, because a class loaded from an AOT cache has no code source. */
    private static Optional<String> currentBuildId() {
        URL classUrl = Objects.requireNonNull(DerivedArtifactCache.class.getResource("DerivedArtifactCache.class"));
        try {
            if (classUrl.openConnection() instanceof JarURLConnection jar) {
                Path file = Path.of(jar.getJarFileURL().toURI());
                return Optional.of(Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
            return Optional.empty();
        } catch (IOException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    Optional<String> find(String key) {
        if (buildId.isEmpty()) {
            return Optional.empty();
        }
        try {
            ByteBuffer stored = ByteBuffer.wrap(Files.readAllBytes(file(key)));
            return stored.remaining() > Long.BYTES && stored.getLong() == crc32c(stored.slice())
                    ? Optional.of(StandardCharsets.UTF_8.decode(stored).toString())
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.info("cannot read a derived artifact from the cache: {}", e.toString());
            return Optional.empty();
        }
    }

    void store(String key, Supplier<String> text) {
        if (buildId.isPresent()) {
            byte[] bytes = text.get().getBytes(StandardCharsets.UTF_8);
            byte[] stored = ByteBuffer.allocate(Long.BYTES + bytes.length)
                    .putLong(crc32c(ByteBuffer.wrap(bytes)))
                    .put(bytes)
                    .array();
            try {
                Files.createDirectories(folder);
                AtomicFile.replace(file(key), stored);
            } catch (IOException e) {
                LOG.info("cannot write a derived artifact to the cache: {}", e.toString());
            }
        }
    }

    private Path file(String key) {
        return folder.resolve(Sha256.hexOfParts(List.of(buildId.orElseThrow(), key)));
    }

    private static long crc32c(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
