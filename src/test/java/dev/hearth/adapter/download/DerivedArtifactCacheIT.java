// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerivedArtifactCacheIT {
    @TempDir
    Path cache;

    private DerivedArtifactCache cacheOfBuild(String buildId) {
        return new DerivedArtifactCache(cache.resolve("made"), Optional.of(buildId));
    }

    @Test
    void findsEntryOnlyForSameBuildAndKey() {
        assertEquals(Optional.empty(), cacheOfBuild("1.0").find("question"));
        cacheOfBuild("1.0").store("question", () -> "text, Käse");
        assertEquals(Optional.of("text, Käse"), cacheOfBuild("1.0").find("question"));
        assertEquals(Optional.empty(), cacheOfBuild("1.0").find("another"));
        assertEquals(Optional.empty(), cacheOfBuild("1.1").find("question"));
    }

    @Test
    void ignoresCorruptOrTruncatedEntry() throws Exception {
        cacheOfBuild("1.0").store("question", () -> "text");
        Path file;
        try (Stream<Path> files = Files.list(cache.resolve("made"))) {
            file = files.findFirst().orElseThrow();
        }
        byte[] intact = Files.readAllBytes(file);
        for (int length = 0; length < intact.length; length++) {
            Files.write(file, java.util.Arrays.copyOf(intact, length));
            assertEquals(Optional.empty(), cacheOfBuild("1.0").find("question"), length + " bytes");
        }
        intact[intact.length - 1] ^= 1;
        Files.write(file, intact);
        assertEquals(Optional.empty(), cacheOfBuild("1.0").find("question"));
    }

    /** Recompiled classes may derive different output from the same files, and the cache could not detect that. */
    @Test
    void cachesNothingWhenNotRunningFromJar() {
        DerivedArtifactCache derivedCache = new DerivedArtifactCache(cache.resolve("made"), Optional.empty());
        derivedCache.store("question", () -> "text");
        assertEquals(Optional.empty(), derivedCache.find("question"));
        assertFalse(Files.exists(cache.resolve("made")));
    }
}
