// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** The suggested replica increases that the user has declined for a cluster, stored as one ID per line. */
record DeclinedSuggestions(Path file) {
    Set<String> readAll() throws ProblemException {
        try {
            return Files.exists(file) ? new TreeSet<>(Files.readAllLines(file)) : Set.of();
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }

    void add(String id) throws ProblemException {
        Set<String> ids = new TreeSet<>(readAll());
        ids.add(id);
        try {
            AtomicFile.replace(file, (String.join("\n", ids) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw FileErrors.unwritable(file, e);
        }
    }
}
