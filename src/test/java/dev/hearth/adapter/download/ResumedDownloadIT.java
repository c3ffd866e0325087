// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static dev.hearth.adapter.download.DownloadFixtures.assertContent;
import static dev.hearth.adapter.download.DownloadFixtures.cache;
import static dev.hearth.adapter.download.DownloadFixtures.fetch;
import static dev.hearth.adapter.download.DownloadFixtures.pinned;
import static dev.hearth.adapter.download.DownloadFixtures.randomBytes;
import static dev.hearth.adapter.download.DownloadFixtures.withoutChecksum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.hearth.port.TransferListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that interrupted downloads resume and never combine bytes from two versions of a file. */
class ResumedDownloadIT {
    private static final byte[] OLD = randomBytes(1, 700_000);
    private static final byte[] NEW = randomBytes(2, 700_000);
    private static final String PATH = "/k3s";

    @TempDir
    private Path folder;

    private LoopbackFileServer server;
    private final AtomicInteger requestCount = new AtomicInteger();

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void resumesAfterDroppedConnection() throws Exception {
        respondFirstThen(
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", 300_000),
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", OLD.length));
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), pinned(server.url(PATH), OLD)));
        assertEquals(2, server.requests.size());
        assertTrue(rangeOffset(1) > 0 && rangeOffset(1) <= 300_000, server.requests.toString());
    }

    @Test
    void resumesThroughRedirect() throws Exception {
        respondFirstThen(
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", 300_000),
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", OLD.length));
        server.on("/release", exchange -> {
            exchange.getResponseHeaders().set("Location", PATH + "?token=" + requestCount.get());
            exchange.sendResponseHeaders(302, -1);
        });
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), pinned(server.url("/release"), OLD)));
        assertTrue(rangeOffset(3) > 0, server.requests.toString());
    }

    @Test
    void keepsRetryingWhileAttemptsMakeProgress() throws Exception {
        server.on(
                PATH,
                exchange ->
                        LoopbackFileServer.send(exchange, OLD, "\"one\"", 100_000 * requestCount.incrementAndGet()));
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), pinned(server.url(PATH), OLD)));
        assertEquals(7, server.requests.size());
    }

    @Test
    void restartsWhenUpstreamFileChanged() throws Exception {
        respondFirstThen(
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", 300_000),
                exchange -> LoopbackFileServer.send(exchange, NEW, "\"two\"", NEW.length));
        assertContent(NEW, fetch(cache(folder, FirstSeenChecksums.none()), withoutChecksum(server.url(PATH))));
    }

    @Test
    void restartsWithoutStrongValidator() throws Exception {
        for (String etag : new String[] {"", "W/\"one\""}) {
            server.requests.clear();
            requestCount.set(0);
            respondFirstThen(
                    exchange -> LoopbackFileServer.send(exchange, OLD, etag, 300_000),
                    exchange -> LoopbackFileServer.send(exchange, NEW, etag, NEW.length));
            assertContent(
                    NEW,
                    fetch(
                            cache(folder.resolve("cache" + etag.length()), FirstSeenChecksums.none()),
                            withoutChecksum(server.url(PATH))));
            assertEquals(java.util.List.of(PATH, PATH), server.requests);
        }
    }

    @Test
    void discardsUnrequestedRange() throws Exception {
        respondFirstThen(exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", 300_000), exchange -> {
            if (requestCount.get() > 2) {
                LoopbackFileServer.send(exchange, OLD, "\"one\"", OLD.length);
                return;
            }
            exchange.getResponseHeaders().set("Content-Range", "bytes 0-699999/700000");
            exchange.sendResponseHeaders(206, OLD.length);
            exchange.getResponseBody().write(OLD);
        });
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), withoutChecksum(server.url(PATH))));
        assertEquals(PATH, server.requests.get(2));
    }

    @Test
    void restartsWhenRangeIsNotSatisfiable() throws Exception {
        respondFirstThen(exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", 300_000), exchange -> {
            if (exchange.getRequestHeaders().containsKey("Range")) {
                exchange.sendResponseHeaders(416, -1);
            } else {
                LoopbackFileServer.send(exchange, NEW, "\"two\"", NEW.length);
            }
        });
        assertContent(NEW, fetch(cache(folder, FirstSeenChecksums.none()), withoutChecksum(server.url(PATH))));
    }

    @Test
    void resumesInterruptedDownloadOnNextFetch() throws Exception {
        CountDownLatch interrupted = new CountDownLatch(1);
        respondFirstThen(
                exchange -> {
                    LoopbackFileServer.send(exchange, OLD, "\"one\"", 400_000);
                    ArtifactCacheIT.await(interrupted);
                },
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", OLD.length));
        Thread reader = Thread.currentThread();
        TransferListener interruptingListener = (bytes, total) -> {
            if (bytes > 0) {
                reader.interrupt();
            }
        };
        assertThrows(
                InterruptedException.class,
                () -> cache(folder, FirstSeenChecksums.none())
                        .fetch(pinned(server.url(PATH), OLD), interruptingListener));
        interrupted.countDown();
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), pinned(server.url(PATH), OLD)));
        assertTrue(rangeOffset(1) > 0, server.requests.toString());
    }

    @Test
    void restartsWhenResumedFileFailsChecksum() throws Exception {
        CountDownLatch interrupted = new CountDownLatch(1);
        byte[] wrong = OLD.clone();
        wrong[1000] ^= 1;
        respondFirstThen(
                exchange -> {
                    LoopbackFileServer.send(exchange, wrong, "\"one\"", 400_000);
                    ArtifactCacheIT.await(interrupted);
                },
                exchange -> LoopbackFileServer.send(exchange, OLD, "\"one\"", OLD.length));
        Thread reader = Thread.currentThread();
        assertThrows(
                InterruptedException.class,
                () -> cache(folder, FirstSeenChecksums.none()).fetch(pinned(server.url(PATH), OLD), (bytes, total) -> {
                    if (bytes > 0) {
                        reader.interrupt();
                    }
                }));
        interrupted.countDown();
        assertContent(OLD, fetch(cache(folder, FirstSeenChecksums.none()), pinned(server.url(PATH), OLD)));
        assertEquals(PATH, server.requests.getLast());
    }

    private interface Responder {
        void send(HttpExchange exchange) throws IOException;
    }

    private void respondFirstThen(Responder first, Responder then) {
        server.on(PATH, exchange -> {
            if (requestCount.incrementAndGet() == 1) {
                first.send(exchange);
            } else {
                then.send(exchange);
            }
        });
    }

    /** Returns the start of the range in the request at the index, or 0 if it requested the whole file. */
    private int rangeOffset(int index) {
        String range = server.requests.get(index).replaceFirst("^\\S+ ?", "").replaceAll("\\D", "");
        return range.isEmpty() ? 0 : Integer.parseInt(range);
    }
}
