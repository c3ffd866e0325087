// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static dev.hearth.adapter.download.DownloadFixtures.assertContent;
import static dev.hearth.adapter.download.DownloadFixtures.assertProblem;
import static dev.hearth.adapter.download.DownloadFixtures.cache;
import static dev.hearth.adapter.download.DownloadFixtures.fetch;
import static dev.hearth.adapter.download.DownloadFixtures.pinned;
import static dev.hearth.adapter.download.DownloadFixtures.published;
import static dev.hearth.adapter.download.DownloadFixtures.randomBytes;
import static dev.hearth.adapter.download.DownloadFixtures.sha256;
import static dev.hearth.adapter.download.DownloadFixtures.withFlippedBit;
import static dev.hearth.adapter.download.DownloadFixtures.withoutChecksum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository.CachedFile;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.support.VerificationCache;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArtifactCacheIT {
    private static final byte[] K3S = randomBytes(1, 700_000);

    @TempDir
    private Path folder;

    private LoopbackFileServer server;

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
        server.serveFile("/k3s", K3S, "\"one\"");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void downloadsPinnedFileOnceThenServesItFromCache() throws Exception {
        ReleaseFile k3s = pinned(server.url("/k3s"), K3S);
        assertEquals(Optional.empty(), cache(folder, FirstSeenChecksums.none()).findCached(k3s));
        CachedFile fetched = fetch(cache(folder, FirstSeenChecksums.none()), k3s);
        assertContent(K3S, fetched);
        assertEquals(ChecksumSource.PINNED, fetched.checksumSource());
        assertEquals(fetched, fetch(cache(folder, FirstSeenChecksums.none()), k3s));
        assertEquals(
                Optional.of(fetched), cache(folder, FirstSeenChecksums.none()).findCached(k3s));
        assertEquals(List.of("/k3s"), server.requests);
    }

    @Test
    void previewsFileWithoutCachingIt() throws Exception {
        byte[] manifest = "kind: Namespace\n".getBytes(StandardCharsets.UTF_8);
        server.serveFile("/install.yaml", manifest, "\"manifest\"");
        ReleaseFile download = pinned(server.url("/install.yaml"), manifest);
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());

        assertEquals("kind: Namespace\n", cache.preview(download));

        assertEquals(Optional.empty(), cache.findCached(download));
        assertContent(manifest, fetch(cache, download));
    }

    @Test
    void findsCachedFileByChecksumRegardlessOfUrl() throws Exception {
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());
        CachedFile fetched = fetch(cache, pinned(server.url("/k3s"), K3S));
        assertEquals(fetched, fetch(cache, pinned("https://mirror.invalid/k3s", K3S)));
    }

    @Test
    void rehashesLargeFileOnlyWhenModificationTimeChanges() throws Exception {
        byte[] large = randomBytes(2, 9 << 20);
        server.serveFile("/large", large, "\"large\"");
        ReleaseFile download = pinned(server.url("/large"), large);
        VerificationCache verificationCache = VerificationCache.inMemory();
        CachedFile fetched = fetch(restartedCache(verificationCache), download);
        assertEquals(Optional.of(fetched), restartedCache(verificationCache).findCached(download));
        // Make a change that only rehashing the file would detect.
        FileTime time = Files.getLastModifiedTime(fetched.file());
        Files.write(fetched.file(), withFlippedBit(large));
        Files.setLastModifiedTime(fetched.file(), time);
        assertEquals(
                Optional.of(fetched),
                restartedCache(verificationCache).findCached(download),
                "a large file with an unchanged modification time must not be rehashed");
        Files.setLastModifiedTime(fetched.file(), FileTime.fromMillis(1_000));
        assertEquals(
                Optional.empty(),
                restartedCache(verificationCache).findCached(download),
                "a changed modification time must cause a rehash");
    }

    private ArtifactCache restartedCache(VerificationCache verificationCache) throws Exception {
        return new ArtifactCache(
                folder,
                FirstSeenChecksums.none(),
                verificationCache,
                DownloadFixtures.downloader(new SleepRecordingClock()));
    }

    @Test
    void redownloadsModifiedCachedFile() throws Exception {
        ReleaseFile k3s = pinned(server.url("/k3s"), K3S);
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());
        CachedFile fetched = fetch(cache, k3s);
        Files.write(fetched.file(), withFlippedBit(K3S));
        Files.setLastModifiedTime(fetched.file(), FileTime.fromMillis(1_000));
        assertEquals(Optional.empty(), cache.findCached(k3s));
        assertContent(K3S, fetch(cache, k3s));
    }

    @Test
    void reverifiesSmallCachedFileAfterRestart() throws Exception {
        ReleaseFile k3s = pinned(server.url("/k3s"), K3S);
        CachedFile fetched = fetch(cache(folder, FirstSeenChecksums.none()), k3s);
        FileTime time = Files.getLastModifiedTime(fetched.file());
        Files.write(fetched.file(), withFlippedBit(K3S));
        Files.setLastModifiedTime(fetched.file(), time);
        assertEquals(Optional.empty(), cache(folder, FirstSeenChecksums.none()).findCached(k3s));
    }

    @Test
    void reportsProgressUpToFileSize() throws Exception {
        List<Long> progress = new ArrayList<>();
        cache(folder, FirstSeenChecksums.none()).fetch(pinned(server.url("/k3s"), K3S), (bytes, total) -> {
            assertEquals(K3S.length, total);
            progress.add(bytes);
        });
        assertEquals(0, progress.getFirst());
        assertEquals(K3S.length, progress.getLast());
        assertEquals(progress.stream().sorted().toList(), progress);
        assertTrue(progress.size() > 2, progress.toString());
    }

    @Test
    void concurrentFetchOfSameFileDownloadsOnce() throws Exception {
        CountDownLatch secondWaits = new CountDownLatch(1);
        server.on("/k3s", exchange -> {
            await(secondWaits);
            LoopbackFileServer.send(exchange, K3S, "\"one\"", K3S.length);
        });
        ReleaseFile k3s = pinned(server.url("/k3s"), K3S);
        List<Thread> threads = new ArrayList<>();
        try (ExecutorService executor = Executors.newFixedThreadPool(2, task -> {
            Thread thread = new Thread(task);
            threads.add(thread);
            return thread;
        })) {
            ArtifactCache firstCache = cache(folder, FirstSeenChecksums.none());
            ArtifactCache secondCache = cache(folder, FirstSeenChecksums.none());
            Future<CachedFile> first = executor.submit(() -> fetch(firstCache, k3s));
            awaitCondition(() -> server.requests.size() == 1);
            Future<CachedFile> second = executor.submit(() -> fetch(secondCache, k3s));
            awaitCondition(() -> threads.getLast().getState() == Thread.State.WAITING);
            secondWaits.countDown();
            assertEquals(first.get(20, TimeUnit.SECONDS), second.get(20, TimeUnit.SECONDS));
        }
        assertEquals(1, server.requests.size());
    }

    @Test
    void downloadsDifferentFilesConcurrently() throws Exception {
        CountDownLatch bothRequested = new CountDownLatch(2);
        List<ReleaseFile> files = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            byte[] content = randomBytes(10 + i, 1000);
            server.on("/file" + i, exchange -> {
                bothRequested.countDown();
                await(bothRequested);
                LoopbackFileServer.send(exchange, content, "", content.length);
            });
            files.add(pinned(server.url("/file" + i), content));
        }
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<CachedFile> file : files.stream()
                    .map(file -> executor.submit(() -> fetch(cache, file)))
                    .toList()) {
                assertEquals(1000, file.get(20, TimeUnit.SECONDS).size());
            }
        }
    }

    @Test
    void fetchesPublishedChecksumOnceAndVerifiesFile() throws Exception {
        server.serveText(
                "/sums.txt",
                sha256(randomBytes(2, 9)) + "  k3s-arm64\n" + sha256(K3S).toUpperCase(Locale.ROOT) + " *dist/k3s\n");
        ReleaseFile k3s = published(server.url("/k3s"), server.url("/sums.txt"));
        assertEquals(Optional.empty(), cache(folder, FirstSeenChecksums.none()).findCached(k3s));
        CachedFile fetched = fetch(cache(folder, FirstSeenChecksums.none()), k3s);
        assertContent(K3S, fetched);
        assertEquals(ChecksumSource.PUBLISHED, fetched.checksumSource());
        assertEquals(fetched, fetch(cache(folder, FirstSeenChecksums.none()), k3s));
        assertEquals(
                Optional.of(fetched), cache(folder, FirstSeenChecksums.none()).findCached(k3s));
        assertEquals(List.of("/sums.txt", "/k3s"), server.requests);
    }

    @Test
    void deletesAndReportsFileOnChecksumMismatch() throws Exception {
        String required = sha256(withFlippedBit(K3S));
        server.serveText("/sums.txt", required + "  k3s\n");
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());
        Problem problem = assertProblem(
                ProblemCode.DOWNLOAD_CORRUPT,
                () -> fetch(cache, published(server.url("/k3s"), server.url("/sums.txt"))));
        assertEquals(RetryHint.NEVER, problem.retry());
        assertEquals(Map.of("url", server.url("/k3s"), "found", sha256(K3S), "required", required), problem.args());
        try (var remainingFiles = Files.walk(folder)) {
            assertTrue(remainingFiles
                    .filter(Files::isRegularFile)
                    .noneMatch(file -> file.toFile().length() > 1000));
        }
    }

    @Test
    void doesNotDownloadWhenPublishedChecksumIsMissing() throws Exception {
        server.serveText("/sums.txt", sha256(K3S) + "  k3s-arm64\nnot a checksum  k3s\n");
        server.serveText("/two.txt", sha256(K3S) + "  k3s\n" + sha256(withFlippedBit(K3S)) + "  k3s\n");
        ArtifactCache cache = cache(folder, FirstSeenChecksums.none());
        for (String list : List.of("/sums.txt", "/two.txt", "/absent.txt")) {
            Problem problem = assertProblem(
                    ProblemCode.CHECKSUM_MISSING, () -> fetch(cache, published(server.url("/k3s"), server.url(list))));
            assertEquals(Map.of("url", server.url("/k3s"), "checksums", server.url(list)), problem.args());
        }
        assertTrue(server.requests.stream().noneMatch("/k3s"::equals));
    }

    @Test
    void verifiesAgainstFirstSeenChecksumOfEachCluster() throws Exception {
        ReleaseFile script = withoutChecksum(server.url("/k3s"));
        FirstSeenChecksums home = new ChecksumLockFile(folder.resolve("home/lock.yaml"));
        CachedFile fetched = fetch(cache(folder.resolve("cache"), home), script);
        assertContent(K3S, fetched);
        assertEquals(ChecksumSource.FIRST_SEEN, fetched.checksumSource());
        assertEquals(Optional.of(fetched), cache(folder.resolve("cache"), home).findCached(script));

        server.serveFile("/k3s", withFlippedBit(K3S), "\"two\"");
        ArtifactCache emptied = cache(folder.resolve("emptied"), home);
        Problem problem = assertProblem(ProblemCode.DOWNLOAD_CORRUPT, () -> fetch(emptied, script));
        assertEquals(sha256(K3S), problem.args().get("required"));
        FirstSeenChecksums cabin = new ChecksumLockFile(folder.resolve("cabin/lock.yaml"));
        assertContent(withFlippedBit(K3S), fetch(cache(folder.resolve("emptied"), cabin), script));
        assertEquals(Optional.of(sha256(K3S)), home.findSha256(script.name()));
        assertEquals(Optional.of(sha256(withFlippedBit(K3S))), cabin.findSha256(script.name()));
    }

    @Test
    void rejectsMirrorCopyThatDiffersFromFirstSeenChecksum() throws Exception {
        FirstSeenChecksums home = new ChecksumLockFile(folder.resolve("home/lock.yaml"));
        fetch(cache(folder.resolve("cache"), home), withoutChecksum(server.url("/k3s")));
        server.serveFile("/mirror/k3s", withFlippedBit(K3S), "\"two\"");
        assertProblem(
                ProblemCode.DOWNLOAD_CORRUPT,
                () -> fetch(cache(folder.resolve("other"), home), withoutChecksum(server.url("/mirror/k3s"))));
    }

    @Test
    void secondClusterReusesCachedFileAndRecordsChecksum() throws Exception {
        ReleaseFile script = withoutChecksum(server.url("/k3s"));
        fetch(cache(folder.resolve("cache"), new ChecksumLockFile(folder.resolve("home/lock.yaml"))), script);
        FirstSeenChecksums cabin = new ChecksumLockFile(folder.resolve("cabin/lock.yaml"));
        fetch(cache(folder.resolve("cache"), cabin), script);
        assertEquals(1, server.requests.size());
        assertEquals(Optional.of(sha256(K3S)), cabin.findSha256(script.name()));
    }

    @Test
    void reportsUnwritableCacheFolder() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "in the way");
        ArtifactCache cache = cache(file, FirstSeenChecksums.none());
        Problem problem =
                assertProblem(ProblemCode.STORE_UNWRITABLE, () -> fetch(cache, pinned(server.url("/k3s"), K3S)));
        assertEquals(file.toString(), problem.args().get("path"));
    }

    @Test
    void ignoresCorruptIndexEntry() throws Exception {
        ReleaseFile script = withoutChecksum(server.url("/k3s"));
        fetch(cache(folder, FirstSeenChecksums.none()), script);
        try (var indexFiles = Files.list(folder.resolve("index"))) {
            Files.writeString(indexFiles.findFirst().orElseThrow(), "{\"url\": ");
        }
        assertEquals(Optional.empty(), cache(folder, FirstSeenChecksums.none()).findCached(script));
        assertContent(K3S, fetch(cache(folder, FirstSeenChecksums.none()), script));
    }

    static void await(CountDownLatch latch) {
        try {
            assertTrue(latch.await(20, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static void awaitCondition(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "timed out waiting for the condition");
            Thread.onSpinWait();
        }
    }
}
