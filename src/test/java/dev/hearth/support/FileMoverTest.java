// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("platform")
class FileMoverTest {
    private final Queue<IOException> failures = new ArrayDeque<>();

    @Test
    void retriesWhileFileIsInUse() throws IOException {
        failures.addAll(List.of(new AccessDeniedException("a"), new FileSystemException("a", "b", "in use")));
        FileMover.retryWhileInUse(3, this::move);
        assertEquals(0, failures.size());
    }

    @Test
    void reportsFailureOfLastAttempt() {
        failures.addAll(List.of(new AccessDeniedException("first"), new AccessDeniedException("last")));
        assertEquals(
                "last",
                assertThrows(AccessDeniedException.class, () -> FileMover.retryWhileInUse(2, this::move))
                        .getFile());
    }

    @Test
    void doesNotRetryMissingFile() {
        failures.add(new NoSuchFileException("a"));
        assertThrows(NoSuchFileException.class, () -> FileMover.retryWhileInUse(3, this::move));
    }

    private void move() throws IOException {
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }
}
