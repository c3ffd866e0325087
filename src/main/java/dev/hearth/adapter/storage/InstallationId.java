// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A random ID that distinguishes this user's Hearth installation from all others. It is generated once and stored next
 * to the preferences.
 */
public final class InstallationId {
    private InstallationId() {}

    /**
     * Returns the stored ID, generating it if necessary.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    public static String loadOrCreate(Path folder) throws ProblemException {
        Path file = folder.resolve("desk-id");
        try {
            String stored = read(file);
            if (stored.matches("[0-9a-f-]{36}")) {
                return stored;
            }
            String generated = UUID.randomUUID().toString();
            AtomicFile.replace(file, (generated + "\n").getBytes(StandardCharsets.UTF_8));
            return generated;
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    private static String read(Path file) throws IOException {
        try {
            return Files.readString(file).strip();
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
