// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MadeTest {
    @TempDir
    Path cache;

    private Made by(String program) {
        return new Made(cache.resolve("made"), Optional.of(program));
    }

    @Test
    void theSameProgramFindsIt() {
        assertEquals(Optional.empty(), by("1.0").find("question"));
        by("1.0").keep("question", () -> "text, Käse");
        assertEquals(Optional.of("text, Käse"), by("1.0").find("question"));
        assertEquals(Optional.empty(), by("1.0").find("another"));
        assertEquals(Optional.empty(), by("1.1").find("question"));
    }

    @Test
    void whatIsDamagedOrCutOffIsNothing() throws Exception {
        by("1.0").keep("question", () -> "text");
        Path file;
        try (Stream<Path> files = Files.list(cache.resolve("made"))) {
            file = files.findFirst().orElseThrow();
        }
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, java.util.Arrays.copyOf(whole, length));
            assertEquals(Optional.empty(), by("1.0").find("question"), length + " bytes");
        }
        whole[whole.length - 1] ^= 1;
        Files.write(file, whole);
        assertEquals(Optional.empty(), by("1.0").find("question"));
    }

    /** Classes that are compiled anew make something else of the same files, and nothing says so. */
    @Test
    void aProgramThatIsNoJarKeepsNothing() {
        Made made = new Made(cache.resolve("made"), Optional.empty());
        made.keep("question", () -> "text");
        assertEquals(Optional.empty(), made.find("question"));
        assertFalse(Files.exists(cache.resolve("made")));
    }
}
