// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Moves files and directories. Windows refuses a move while another process has the source or the target open, as virus
 * scanners, the search indexer and sync clients briefly do after every write, so there the move is retried.
 */
public final class FileMover {
    private static final int WINDOWS_ATTEMPTS = 30;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private FileMover() {}

    /** Works like {@link Files#move}. */
    public static void move(Path from, Path to, CopyOption... options) throws IOException {
        retryWhileInUse(
                OperatingSystem.current() == OperatingSystem.WINDOWS ? WINDOWS_ATTEMPTS : 1,
                () -> Files.move(from, to, options));
    }

    interface Move {
        void run() throws IOException;
    }

    static void retryWhileInUse(int attempts, Move move) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                move.run();
                return;
            } catch (FileSystemException e) {
                if (attempt == attempts || !mayBeInUse(e) || !pause()) {
                    throw e;
                }
            }
        }
    }

    /** An open target is reported as ERROR_ACCESS_DENIED. ERROR_SHARING_VIOLATION has no subclass of its own. */
    private static boolean mayBeInUse(FileSystemException e) {
        return e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
