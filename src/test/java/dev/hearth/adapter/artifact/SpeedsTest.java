// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.port.Transfer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpeedsTest {
    private static final URI FILE = URI.create("https://github.com/k3s-io/k3s");
    private static final long LARGE = 10 * Speeds.ENOUGH;

    @TempDir
    private Path folder;

    private long nanos;

    /** @param from bytes that were there from an earlier time */
    private Speeds after(URI file, long from, long total, int seconds) {
        Speeds speeds = new Speeds(folder.resolve("speed"), () -> nanos);
        Transfer transfer = speeds.measuring(file, Transfer.ignored());
        transfer.moved(from, total);
        nanos += seconds * 1_000_000_000L;
        transfer.moved(total, total);
        return speeds;
    }

    @Test
    void aLargeFileTellsHowFastItsServerIs() {
        assertEquals(
                Optional.of(LARGE / 8), after(FILE, 0, LARGE, 8).of(URI.create("https://github.com/another/file")));
        assertEquals(Optional.empty(), after(FILE, 0, LARGE, 8).of(URI.create("http://mirror.home.arpa/k3s")));
        assertEquals(
                Optional.of(LARGE / 4),
                after(FILE, LARGE / 2, LARGE, 2).of(FILE),
                "what was there before did not come now");
    }

    @Test
    void whatTellsNothingIsNotKept() throws Exception {
        assertEquals(Optional.empty(), after(FILE, 0, Speeds.ENOUGH - 1, 1).of(FILE));
        assertEquals(Optional.empty(), after(FILE, LARGE - 1, LARGE, 1).of(FILE));
        assertEquals(
                Optional.empty(),
                after(URI.create("file:///media/stick/k3s"), 0, LARGE, 1).of(URI.create("file:///media/stick/k3s")));
        Speeds speeds = after(FILE, 0, LARGE, 8);
        Files.writeString(Files.list(folder.resolve("speed")).findFirst().orElseThrow(), "broken");
        assertEquals(Optional.empty(), speeds.of(FILE));
    }
}
