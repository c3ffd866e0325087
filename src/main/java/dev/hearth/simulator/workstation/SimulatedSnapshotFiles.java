// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.SnapshotFileStore;
import dev.hearth.support.UserPaths;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** In-memory snapshot files, so that Practice mode leaves nothing in the user's home folder. */
public final class SimulatedSnapshotFiles implements SnapshotFileStore {
    private final Map<Path, StoredFile> stored = new ConcurrentHashMap<>();

    private record StoredFile(Secret passphrase, Map<String, Secret> files, Secret snapshot) {}

    @Override
    public boolean exists(Path file) {
        return stored.containsKey(expandHome(file));
    }

    @Override
    public void write(Path file, Secret passphrase, Map<String, Secret> files, SnapshotWriter snapshot)
            throws ProblemException, InterruptedException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try {
            snapshot.writeTo(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stored.put(expandHome(file), new StoredFile(passphrase, Map.copyOf(files), Secret.of(content.toByteArray())));
    }

    @Override
    public Map<String, Secret> readFiles(Path file, Secret passphrase) throws ProblemException {
        return open(file, passphrase).files();
    }

    @Override
    public InputStream openSnapshot(Path file, Secret passphrase) throws IOException {
        try {
            return new ByteArrayInputStream(open(file, passphrase).snapshot().reveal());
        } catch (ProblemException e) {
            throw new IOException(e);
        }
    }

    private StoredFile open(Path file, Secret passphrase) throws ProblemException {
        StoredFile found = stored.get(expandHome(file));
        Map<String, String> args = Map.of("path", file.toString());
        if (found == null) {
            throw Problem.blocking(ProblemCode.SNAPSHOT_FILE_UNREADABLE, args)
                    .withDetail("No such file or directory")
                    .asException();
        }
        if (!found.passphrase().equals(passphrase)) {
            throw Problem.blocking(ProblemCode.SNAPSHOT_FILE_PASSPHRASE_WRONG, args)
                    .asException();
        }
        return found;
    }

    private static Path expandHome(Path file) {
        return UserPaths.parse(file.toString());
    }
}
