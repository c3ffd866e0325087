// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import dev.hearth.domain.problem.ProblemException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/** Writes a text file to a location chosen by the user. */
public final class UserFileWriter {
    private UserFileWriter() {}

    /**
     * Writes the file, replacing any existing one.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    public static void writeText(Path file, String text) throws ProblemException {
        writeBytes(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void writeBytes(Path file, byte[] content) throws ProblemException {
        write(file, content, temporary -> {});
    }

    /** Works like {@link #writeText} and makes the file executable. */
    public static void writeExecutable(Path file, String text) throws ProblemException {
        write(file, text.getBytes(StandardCharsets.UTF_8), UserFileWriter::makeExecutable);
    }

    private static void write(Path file, byte[] content, AtomicFile.BeforeMoveHook hook) throws ProblemException {
        try {
            AtomicFile.replace(file, content, hook);
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private static void makeExecutable(Path file) throws IOException {
        if (AtomicFile.isPosix(file)) {
            Set<PosixFilePermission> permissions = EnumSet.copyOf(Files.getPosixFilePermissions(file));
            permissions.add(PosixFilePermission.OWNER_EXECUTE);
            Files.setPosixFilePermissions(file, permissions);
        }
    }
}
