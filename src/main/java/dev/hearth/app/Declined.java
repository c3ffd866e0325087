// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What the user does not want to be offered again for a cluster, a word on each line. */
record Declined(Path file) {
    Set<String> all() throws ProblemException {
        try {
            return Files.exists(file) ? new TreeSet<>(Files.readAllLines(file)) : Set.of();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void add(String word) throws ProblemException {
        Set<String> all = new TreeSet<>(all());
        all.add(word);
        try {
            AtomicFile.replace(file, (String.join("\n", all) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private ProblemException unwritable(IOException cause) {
        return new ProblemException(
                Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                        .detail(cause.toString()),
                cause);
    }
}
