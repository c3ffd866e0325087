// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.support.VerificationCache;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the installer's published checksum, pruning, and the command that pins checksums. */
@Timeout(180)
class CacheUpkeepIT {
    private static final byte[] SCRIPT = "#!/bin/sh\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private LoopbackFileServer server;
    private ArtifactCache cache;
    private ReleaseFile installer;

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
        server.serveFile("/install.sh", SCRIPT, "");
        installer = DownloadFixtures.withoutChecksum(server.url("/install.sh"));
        cache = new ArtifactCache(
                folder,
                new ChecksumLockFile(folder.resolve("lock.yaml")),
                VerificationCache.inMemory(),
                DownloadFixtures.downloader(new SleepRecordingClock()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void verifiesInstallerWithPublishedChecksum() throws Exception {
        server.serveText("/install.sh.sha256sum", "0".repeat(64) + "  install.sh\n");
        DownloadFixtures.assertProblem(ProblemCode.DOWNLOAD_CORRUPT, () -> DownloadFixtures.fetch(cache, installer));
        server.serveText("/install.sh.sha256sum", DownloadFixtures.sha256(SCRIPT) + "  install.sh\n");
        DownloadFixtures.fetch(cache, installer);
        assertEquals(
                ChecksumSource.PUBLISHED,
                cache.findCached(installer).orElseThrow().checksumSource());
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404})
    void acceptsMirrorWithoutInstallerChecksum(int status) throws Exception {
        server.serveStatus("/install.sh.sha256sum", status);
        assertEquals(
                ChecksumSource.FIRST_SEEN,
                DownloadFixtures.fetch(cache, installer).checksumSource());
    }

    @Test
    void prunesOnlyUnusedFilesAfterDownload() throws Exception {
        Path used = age(DownloadFixtures.fetch(cache, installer).file());
        assertTrue(cache.findCached(installer).isPresent());
        Path unused = age(Files.writeString(folder.resolve("content/unused"), "x"));
        Path abandoned = age(Files.writeString(folder.resolve("part/abandoned"), "x"));
        Path recent = Files.writeString(folder.resolve("part/recent"), "x");
        byte[] binary = DownloadFixtures.randomBytes(1, 100);
        server.serveFile("/k3s", binary, "");
        DownloadFixtures.fetch(cache, DownloadFixtures.pinned(server.url("/k3s"), binary));
        assertEquals(
                List.of(used, recent),
                Stream.of(used, unused, abandoned, recent).filter(Files::exists).toList());
    }

    @Test
    void pinsChecksumsOnlyIfAllDownloadsMatch() throws Exception {
        String entry = "installer: {url: \"" + installer.url() + "\"";
        String rest = "}\nchecksums: \"" + server.url("/sha256sum-amd64.txt") + "\" # comment\n";
        Path releases = Files.writeString(folder.resolve("releases.yaml"), entry + rest);
        server.serveText("/sha256sum-amd64.txt", "0".repeat(64) + "  install.sh\n");
        assertEquals(1, pinChecksums(releases));
        assertEquals(entry + rest, Files.readString(releases));
        server.serveText("/sha256sum-amd64.txt", DownloadFixtures.sha256(SCRIPT) + "  install.sh\n");
        assertEquals(0, pinChecksums(releases));
        assertEquals(
                entry + ", sha256: \"" + DownloadFixtures.sha256(SCRIPT) + "\"" + rest, Files.readString(releases));
    }

    private static int pinChecksums(Path releases) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "src/build/PinChecksums.java", releases.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static Path age(Path file) throws Exception {
        return Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(100))));
    }
}
