// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the CLI in a separate process, as a user would. */
class CliInternalErrorIT {
    @Test
    void printsProblemInsteadOfStackTrace(@TempDir Path home) throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        ProcessBuilder command = new ProcessBuilder(
                java.toString(),
                "-Djava.io.tmpdir=" + home.resolve("gone"),
                "-Duser.home=" + home,
                "-Duser.language=en",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.hearth.Launcher",
                "practice",
                "--headless");
        command.environment().keySet().removeIf(name -> name.startsWith("XDG_"));
        File outputFile = home.resolve("said.txt").toFile();
        int exitCode = command.redirectErrorStream(true)
                .redirectOutput(outputFile)
                .start()
                .waitFor();
        String text = Files.readString(outputFile.toPath());
        assertEquals(1, exitCode, text);
        assertTrue(text.contains("Internal error in Hearth"), text);
        assertFalse(text.contains("\tat "), text);
        try (Stream<Path> reports = Files.list(home.resolve(".local/state/hearth/faults"))) {
            assertTrue(Files.readString(reports.findFirst().orElseThrow()).contains("PracticeAdapters.create"));
        }
    }
}
