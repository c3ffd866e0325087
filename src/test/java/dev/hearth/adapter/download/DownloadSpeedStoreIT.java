// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.port.TransferListener;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadSpeedStoreIT {
    private static final URI FILE = URI.create("https://github.com/k3s-io/k3s");
    private static final long LARGE = 10 * DownloadSpeedStore.MIN_SAMPLE_BYTES;

    @TempDir
    private Path folder;

    private long nanos;

    /**
     * Simulates one download.
     *
     * @param resumeOffset the bytes already present from an earlier attempt
     */
    private DownloadSpeedStore afterDownload(URI file, long resumeOffset, long total, int seconds) {
        DownloadSpeedStore speeds = new DownloadSpeedStore(folder.resolve("speed"), () -> nanos);
        TransferListener transfer = speeds.measure(file, TransferListener.noOp());
        transfer.onProgress(resumeOffset, total);
        nanos += seconds * 1_000_000_000L;
        transfer.onProgress(total, total);
        return speeds;
    }

    @Test
    void recordsSpeedPerHostFromLargeDownload() {
        assertEquals(
                Optional.of(LARGE / 8),
                afterDownload(FILE, 0, LARGE, 8).find(URI.create("https://github.com/another/file")));
        assertEquals(
                Optional.empty(), afterDownload(FILE, 0, LARGE, 8).find(URI.create("http://mirror.home.arpa/k3s")));
        assertEquals(
                Optional.of(LARGE / 4),
                afterDownload(FILE, LARGE / 2, LARGE, 2).find(FILE),
                "bytes from an earlier attempt must not count toward the speed");
    }

    @Test
    void ignoresSmallDownloadsLocalFilesAndCorruptRecords() throws Exception {
        assertEquals(
                Optional.empty(),
                afterDownload(FILE, 0, DownloadSpeedStore.MIN_SAMPLE_BYTES - 1, 1)
                        .find(FILE));
        assertEquals(Optional.empty(), afterDownload(FILE, LARGE - 1, LARGE, 1).find(FILE));
        assertEquals(
                Optional.empty(),
                afterDownload(URI.create("file:///media/stick/k3s"), 0, LARGE, 1)
                        .find(URI.create("file:///media/stick/k3s")));
        DownloadSpeedStore speeds = afterDownload(FILE, 0, LARGE, 8);
        try (var entries = Files.list(folder.resolve("speed"))) {
            Files.writeString(entries.findFirst().orElseThrow(), "broken");
        }
        assertEquals(Optional.empty(), speeds.find(FILE));
    }
}
