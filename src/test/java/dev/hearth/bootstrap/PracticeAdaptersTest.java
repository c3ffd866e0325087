// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PracticeAdaptersTest {
    private final PracticeAdapters adapters = PracticeAdapters.create();
    private Path clusterFolder;
    private Path temporaryFolder;

    @BeforeEach
    void createClusterFolder() throws Exception {
        clusterFolder = adapters.clusters().folder("home");
        temporaryFolder = clusterFolder.getParent().getParent();
    }

    @AfterEach
    void deleteLeftovers() {
        adapters.close();
    }

    @Test
    void deletesTemporaryFolderOnClose() {
        assertTrue(Files.isDirectory(clusterFolder));
        adapters.close();
        assertFalse(Files.exists(temporaryFolder));
    }

    @Test
    void closesWhileAnotherThreadStillWrites() throws Exception {
        // Entries are deleted in name order, so these files give the writer time to create its folder again.
        for (int i = 0; i < 2_000; i++) {
            Files.createFile(clusterFolder.resolve("file" + i));
        }
        Path recreated = Files.createDirectory(clusterFolder.resolve("cache"));
        Thread writer = Thread.ofPlatform().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                var _ = recreated.toFile().mkdir();
            }
        });
        try {
            assertDoesNotThrow(adapters::close);
        } finally {
            writer.interrupt();
            writer.join();
        }
    }
}
