// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

import dev.hearth.port.AtomicFile;
import dev.hearth.port.KnownSums;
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
 * What a program made of downloads, so that the same one need not make it again: {@code made/<sha256 of program and
 * question>}, a checksum (CRC32C) and the text. Whoever runs from classes that may change keeps nothing.
 */
record Made(Path folder, Optional<String> program) {
    private static final Logger LOG = LoggerFactory.getLogger(Made.class);

    /** By the program that runs, which is known by its jar. */
    static Made in(Path cache) {
        return new Made(cache.resolve("made"), running());
    }

    /** Asked as a resource: a class out of an AOT cache does not know where it came from. */
    private static Optional<String> running() {
        URL own = Objects.requireNonNull(Made.class.getResource("Made.class"));
        try {
            if (own.openConnection() instanceof JarURLConnection jar) {
                Path file = Path.of(jar.getJarFileURL().toURI());
                return Optional.of(Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
            return Optional.empty();
        } catch (IOException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    Optional<String> find(String question) {
        if (program.isEmpty()) {
            return Optional.empty();
        }
        try {
            ByteBuffer kept = ByteBuffer.wrap(Files.readAllBytes(file(question)));
            return kept.remaining() > Long.BYTES && kept.getLong() == sum(kept.slice())
                    ? Optional.of(StandardCharsets.UTF_8.decode(kept).toString())
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.info("not read: {}", e.toString());
            return Optional.empty();
        }
    }

    void keep(String question, Supplier<String> text) {
        if (program.isPresent()) {
            byte[] bytes = text.get().getBytes(StandardCharsets.UTF_8);
            byte[] kept = ByteBuffer.allocate(Long.BYTES + bytes.length)
                    .putLong(sum(ByteBuffer.wrap(bytes)))
                    .put(bytes)
                    .array();
            try {
                Files.createDirectories(folder);
                AtomicFile.replace(file(question), kept);
            } catch (IOException e) {
                LOG.info("not kept: {}", e.toString());
            }
        }
    }

    private Path file(String question) {
        return folder.resolve(KnownSums.sum(List.of(program.orElseThrow(), question)));
    }

    private static long sum(ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return sum.getValue();
    }
}
