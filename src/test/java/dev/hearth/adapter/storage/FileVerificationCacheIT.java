// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileVerificationCacheIT {
    private static final String CHECKSUM = "ab".repeat(32);

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void setUp() {
        file = folder.resolve("state").resolve("known-same");
    }

    @Test
    void persistsEntriesAcrossLoads() throws Exception {
        FileVerificationCache first = FileVerificationCache.load(file);
        assertFalse(first.contains(CHECKSUM));
        first.add(CHECKSUM);
        first.add(CHECKSUM);
        assertTrue(FileVerificationCache.load(file).contains(CHECKSUM));
        assertEquals(List.of(CHECKSUM), Files.readAllLines(file));
    }

    @Test
    void ignoresInvalidLines() throws Exception {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "ab\n" + CHECKSUM + "\n../" + CHECKSUM);
        assertTrue(FileVerificationCache.load(file).contains(CHECKSUM));
        assertFalse(FileVerificationCache.load(file).contains("ab"));
    }

    @Test
    void discardsOversizedFile() throws Exception {
        Files.createDirectories(file.getParent());
        Files.write(file, Collections.nCopies(5001, CHECKSUM));
        assertFalse(FileVerificationCache.load(file).contains(CHECKSUM));
        assertFalse(Files.exists(file));
    }

    @Test
    void worksInMemoryWhenFileIsUnwritable() throws Exception {
        Files.writeString(folder.resolve("state"), "a file");
        FileVerificationCache cache = FileVerificationCache.load(file);
        cache.add(CHECKSUM);
        assertTrue(cache.contains(CHECKSUM));
    }
}
