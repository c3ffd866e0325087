// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.TrustManagers;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.ArtifactRepository.CachedFile;
import dev.hearth.port.TransferListener;
import dev.hearth.support.VerificationCache;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how stalls, retries and rate limits of a download are reported. */
@Timeout(120)
class StalledDownloadIT {
    private static final byte[] K3S = DownloadFixtures.randomBytes(1, 100_000);

    @TempDir
    private Path folder;

    private LoopbackFileServer server;
    private final SleepRecordingClock clock = new SleepRecordingClock();
    private final CompletableFuture<Problem> stall = new CompletableFuture<>();
    private final List<String> retries = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private CachedFile fetch(HttpDownloader http) throws Exception {
        return new ArtifactCache(folder, FirstSeenChecksums.none(), VerificationCache.inMemory(), http)
                .fetch(DownloadFixtures.pinned(server.url("/k3s"), K3S), new TransferListener() {
                    @Override
                    public void onProgress(long bytes, long total) {}

                    @Override
                    public void onStall(Problem cause) {
                        stall.complete(cause);
                    }

                    @Override
                    public void onRetry(Problem cause, Duration pause) {
                        retries.add(cause.detail());
                    }
                });
    }

    @Test
    void reportsStallAndCompletesWhenDataArrivesAgain() throws Exception {
        server.on("/k3s", exchange -> {
            exchange.sendResponseHeaders(200, K3S.length);
            exchange.getResponseBody().write(K3S, 0, K3S.length - 1000);
            exchange.getResponseBody().flush();
            stall.join();
            exchange.getResponseBody().write(K3S, K3S.length - 1000, 1000);
        });
        DownloadFixtures.assertContent(
                K3S, fetch(new HttpDownloader(clock, Duration.ofSeconds(4), TrustManagers::context)));
        assertEquals(server.url("/k3s"), stall.join().args().get("url"));
    }

    @Test
    void waitsAsLongAsRetryAfterAsks() throws Exception {
        server.on("/k3s", exchange -> {
            if (retries.isEmpty()) {
                exchange.getResponseHeaders().add("Retry-After", "42");
                exchange.sendResponseHeaders(429, -1);
            } else {
                LoopbackFileServer.send(exchange, K3S, "", K3S.length);
            }
        });
        DownloadFixtures.assertContent(K3S, fetch(DownloadFixtures.downloader(clock)));
        assertEquals(List.of(Duration.ofSeconds(42)), clock.sleeps);
        assertEquals(List.of("HTTP 429, Retry-After: 42 s"), retries);
    }

    @Test
    void failsWithoutRetryIfRetryAfterIsLong() {
        server.on("/k3s", exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "3600");
            exchange.sendResponseHeaders(429, -1);
        });
        Problem problem = DownloadFixtures.assertProblem(
                ProblemCode.DOWNLOAD_FAILED, () -> fetch(DownloadFixtures.downloader(clock)));
        assertEquals(RetryHint.AFTER_FIX, problem.retry());
        assertEquals(1, server.requests.size());
    }

    @Test
    void comparesRetryAfterDateWithServerTime() {
        HttpHeaders headers = HttpHeaders.of(
                Map.of(
                        "Date",
                        List.of("Fri, 15 Jan 2027 08:00:00 GMT"),
                        "Retry-After",
                        List.of("Fri, 15 Jan 2027 08:01:30 GMT")),
                (name, value) -> true);
        assertEquals(Optional.of(Duration.ofSeconds(90)), RetryAfter.parse(headers, Instant.EPOCH));
    }
}
