// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.contract.ArtifactRepositoryContract;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.support.VerificationCache;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class ArtifactCacheContractIT extends ArtifactRepositoryContract {
    /** Larger than the socket buffers, so that a download cancelled at the first bytes is incomplete. */
    private static final int LENGTH = 4_000_000;

    @TempDir
    private Path folder;

    private LoopbackFileServer server;
    private ArtifactRepository artifacts;
    private Map<ChecksumSource, ReleaseFile> files;

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
        artifacts = new ArtifactCache(
                folder.resolve("cache"),
                new ChecksumLockFile(folder.resolve("lock.yaml")),
                VerificationCache.inMemory(),
                DownloadFixtures.downloader(new SleepRecordingClock()));
        server.serveText("/sums", DownloadFixtures.sha256(DownloadFixtures.randomBytes(2, LENGTH)) + "  published\n");
        setDownloadsCorrupt(false);
        files = Map.of(
                ChecksumSource.PINNED,
                DownloadFixtures.pinned(server.url("/pinned"), DownloadFixtures.randomBytes(1, LENGTH)),
                ChecksumSource.PUBLISHED,
                DownloadFixtures.published(server.url("/published"), server.url("/sums")),
                ChecksumSource.FIRST_SEEN,
                DownloadFixtures.withoutChecksum(server.url("/unknown")));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Override
    protected ArtifactRepository artifacts() {
        return artifacts;
    }

    @Override
    protected Map<ChecksumSource, ReleaseFile> downloadsByProvenance() {
        return files;
    }

    @Override
    protected void setDownloadsCorrupt(boolean on) {
        int seedOffset = on ? 10 : 0;
        server.serveFile("/pinned", DownloadFixtures.randomBytes(1 + seedOffset, LENGTH), "\"pinned" + on + "\"");
        server.serveFile("/published", DownloadFixtures.randomBytes(2 + seedOffset, LENGTH), "\"published" + on + "\"");
        server.serveFile("/unknown", DownloadFixtures.randomBytes(3 + seedOffset, LENGTH), "\"unknown" + on + "\"");
    }
}
