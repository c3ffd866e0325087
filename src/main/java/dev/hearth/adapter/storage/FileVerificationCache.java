// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.support.VerificationCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A verification cache stored in a file, with one checksum per line. The file can be deleted at any time. */
public final class FileVerificationCache implements VerificationCache {
    private static final Logger LOG = LoggerFactory.getLogger(FileVerificationCache.class);
    private static final int MAX_ENTRIES = 5000;
    private final Set<String> checksums = ConcurrentHashMap.newKeySet();
    private final Path file;

    private FileVerificationCache(Path file) {
        this.file = file;
    }

    /** Loads the cache. A file that has grown too large is discarded, and invalid lines are ignored. */
    public static FileVerificationCache load(Path file) {
        FileVerificationCache cache = new FileVerificationCache(file);
        try {
            List<String> lines = Files.readAllLines(file);
            if (lines.size() > MAX_ENTRIES) {
                Files.delete(file);
            } else {
                lines.stream().filter(line -> line.matches("[0-9a-f]{64}")).forEach(cache.checksums::add);
            }
        } catch (NoSuchFileException e) {
            // The cache does not exist yet.
        } catch (IOException e) {
            LOG.info("cannot read the verification cache {}: {}", file, e.toString());
        }
        return cache;
    }

    @Override
    public boolean contains(String checksum) {
        return checksums.contains(checksum);
    }

    @Override
    public void add(String checksum) {
        if (checksums.add(checksum)) {
            append(file, checksum);
        }
    }

    private static synchronized void append(Path file, String checksum) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, checksum + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.info("cannot write the verification cache {}: {}", file, e.toString());
        }
    }
}
