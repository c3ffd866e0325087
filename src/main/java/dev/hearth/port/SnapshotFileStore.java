// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/**
 * Reads and writes snapshot files: an etcd snapshot and the small files that are needed to restore it, encrypted like a
 * recovery kit. The snapshot is streamed, so it is never stored unencrypted.
 */
public interface SnapshotFileStore {
    boolean exists(Path file);

    /**
     * Writes to a temporary file with mode 0600 and renames it into place. A failure leaves the previous file
     * unchanged.
     *
     * @param files the small files by name
     * @throws ProblemException SNAPSHOT_FILE_UNWRITABLE, or the problem of {@code snapshot}
     */
    void write(Path file, Secret passphrase, Map<String, Secret> files, SnapshotWriter snapshot)
            throws ProblemException, InterruptedException;

    /**
     * Returns the small files by name, without reading the snapshot.
     *
     * @throws ProblemException SNAPSHOT_FILE_PASSPHRASE_WRONG, SNAPSHOT_FILE_UNREADABLE
     */
    Map<String, Secret> readFiles(Path file, Secret passphrase) throws ProblemException, InterruptedException;

    /** Opens the decrypted snapshot. Reading fails if the file is truncated or modified. */
    InputStream openSnapshot(Path file, Secret passphrase) throws IOException;

    @FunctionalInterface
    interface SnapshotWriter {
        void writeTo(OutputStream out) throws IOException, ProblemException, InterruptedException;
    }
}
