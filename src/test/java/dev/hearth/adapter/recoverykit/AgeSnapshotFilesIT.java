// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.recoverykit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeSnapshotFilesIT {
    private static final Secret PASSPHRASE = Secret.of("correct horse");
    private static final Map<String, Secret> FILES = Map.of("server-token", Secret.of("K10abc::server:secret"));
    private static final Path FILE = Path.of("~/home.age");

    @TempDir
    Path home;

    private final byte[] snapshot = new byte[1_000_000];
    private AgeSnapshotFiles store;

    @BeforeEach
    void writeFile() throws Exception {
        new Random(1).nextBytes(snapshot);
        store = new AgeSnapshotFiles(home, 8);
        store.write(FILE, PASSPHRASE, FILES, out -> out.write(snapshot));
    }

    @Test
    void readsBackOwnerOnlyFile() throws Exception {
        assertEquals(FILES, store.readFiles(FILE, PASSPHRASE));
        assertArrayEquals(snapshot, readSnapshot());
        if (AtomicFile.isPosix(home)) {
            assertEquals(AtomicFile.OWNER_ONLY, Files.getPosixFilePermissions(home.resolve("home.age")));
        }
    }

    @Test
    void keepsPreviousFileWhenWriterFails() throws Exception {
        assertThrows(
                InterruptedException.class,
                () -> store.write(FILE, PASSPHRASE, FILES, out -> {
                    out.write(new byte[100]);
                    throw new InterruptedException();
                }));

        assertArrayEquals(snapshot, readSnapshot());
        try (Stream<Path> files = Files.list(home)) {
            assertEquals(1, files.count());
        }
    }

    @Test
    void rejectsWrongPassphraseAndTruncatedFile() throws Exception {
        assertEquals(
                ProblemCode.SNAPSHOT_FILE_PASSPHRASE_WRONG,
                assertThrows(ProblemException.class, () -> store.readFiles(FILE, Secret.of("wrong")))
                        .problem()
                        .code());

        Path file = home.resolve("home.age");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 500_000));
        assertThrows(IOException.class, this::readSnapshot);
    }

    private byte[] readSnapshot() throws IOException {
        try (InputStream in = store.openSnapshot(FILE, PASSPHRASE)) {
            return in.readAllBytes();
        }
    }
}
