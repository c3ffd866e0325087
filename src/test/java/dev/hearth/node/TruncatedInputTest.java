// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RemoteCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks what remains if Hearth is killed while sending input. The scripts run in the local sh with truncated input.
 */
class TruncatedInputTest {
    private static final RunLock LOCK = new RunLock("run-1", "me@desk", "desk-1", 42, Instant.EPOCH);

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void setUp() {
        file = folder.resolve("run.lock");
    }

    @Test
    void createsLockOnlyFromCompleteInput() throws Exception {
        RemoteCommand acquire = RunLockCommands.acquire(file.toString(), LOCK);
        byte[] input = Objects.requireNonNull(acquire.input()).reveal();
        for (int sent : List.of(0, 1, input.length / 2, input.length - 1)) {
            assertNotEquals(0, run(acquire, Arrays.copyOf(input, sent)));
            assertFalse(Files.exists(file), sent + " of " + input.length + " bytes");
        }
        assertEquals(0, run(acquire, input));
        assertEquals(LOCK.text(), Files.readString(file));
        assertEquals(RunLockCommands.EXIT_LOCKED, run(RunLockCommands.acquire(file.toString(), LOCK), input));
        assertTrue(hasNoTemporaryFiles());
    }

    @Test
    void keepsOldFileWhenInputIsTruncated() throws Exception {
        Files.writeString(file, "before");
        RemoteCommand write = NodeCommands.writeFile(file.toString(), "0600", Secret.of("node-ip: \"192.168.5.11\"\n"));
        byte[] input = Objects.requireNonNull(write.input()).reveal();
        for (int sent : List.of(0, input.length - 1)) {
            assertNotEquals(0, run(write, Arrays.copyOf(input, sent)));
            assertEquals("before", Files.readString(file));
        }
        assertEquals(0, run(write, input));
        assertEquals("node-ip: \"192.168.5.11\"\n", Files.readString(file));
        assertTrue(hasNoTemporaryFiles());
    }

    private boolean hasNoTemporaryFiles() throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.toList().equals(List.of(file));
        }
    }

    private static int run(RemoteCommand command, byte[] input) throws IOException, InterruptedException {
        Process sh = new ProcessBuilder(command.argv())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream in = sh.getOutputStream()) {
            in.write(input);
        }
        return sh.waitFor();
    }
}
