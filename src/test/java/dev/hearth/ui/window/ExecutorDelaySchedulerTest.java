// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.ui.draft.Autosave;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExecutorDelaySchedulerTest {
    private final CompletableFuture<Throwable> fault = new CompletableFuture<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform()
            .daemon()
            .uncaughtExceptionHandler((thread, thrown) -> fault.complete(thrown))
            .factory());
    private final Autosave.DelayScheduler scheduler = new ExecutorDelayScheduler(executor);

    @AfterEach
    void tearDown() {
        executor.shutdownNow();
    }

    @Test
    void runsTaskAfterDelay() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        scheduler.schedule(Duration.ofMillis(1), done::countDown);
        assertTrue(done.await(10, TimeUnit.SECONDS));
    }

    @Test
    void cancelsPendingTask() {
        scheduler.schedule(Duration.ofHours(1), () -> {}).run();
        assertEquals(
                List.of(true),
                executor.shutdownNow().stream()
                        .map(task -> ((Future<?>) task).isCancelled())
                        .toList());
    }

    @Test
    void reportsExceptionToUncaughtHandler() throws Exception {
        scheduler.schedule(Duration.ZERO, () -> {
            throw new IllegalStateException("simulated task failure");
        });
        assertEquals("simulated task failure", fault.get(10, TimeUnit.SECONDS).getMessage());
    }

    @Test
    void dropsTasksAfterShutdown() {
        executor.shutdownNow();
        scheduler.schedule(Duration.ofMillis(1), () -> {}).run();
        assertEquals(0, executor.shutdownNow().size());
    }
}
