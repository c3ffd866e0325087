// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.domain.problem.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Checks free disk space for a download and classifies write failures. */
final class DiskSpaceCheck {
    private static final long NEARLY_FULL_BYTES = 1_000_000;

    private DiskSpaceCheck() {}

    static final class DiskFullException extends IOException {
        private static final long serialVersionUID = 1L;
        private final long needed;
        private final long free;

        DiskFullException(long needed, long free) {
            this.needed = needed;
            this.free = free;
        }
    }

    /**
     * Fails before the download starts if the file would not fit.
     *
     * @param needed the bytes still to be written, or a negative value if unknown
     */
    static void require(Path file, long needed) throws IOException {
        long free = usableBytes(file.toAbsolutePath().resolveSibling("."));
        if (needed > free) {
            throw new DiskFullException(needed, free);
        }
    }

    /** Converts a write failure to DISK_FULL or STORE_UNWRITABLE. */
    static ProblemException toProblem(Path path, IOException e) {
        Throwable cause = e instanceof FileBodySubscriber.DiskWriteException && e.getCause() != null ? e.getCause() : e;
        if (cause instanceof DiskFullException full) {
            return DownloadErrors.diskFull(path, full.needed, full.free, null);
        }
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        long free = usableBytes(path);
        boolean full = free < NEARLY_FULL_BYTES
                || message.contains("no space")
                || message.contains("not enough space")
                || message.contains("quota");
        return full ? DownloadErrors.diskFull(path, 0, free, e) : DownloadErrors.unwritable(path, e);
    }

    private static long usableBytes(Path path) {
        // Uses java.io.File because FileStore needs the mount point, which may not be listed in a chroot or container.
        return Files.exists(path) ? path.toFile().getUsableSpace() : Long.MAX_VALUE;
    }
}
