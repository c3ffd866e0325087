// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tasks concurrently on virtual threads. */
final class ParallelTasks {
    private ParallelTasks() {}

    /**
     * Runs the tasks and returns their results in the same order.
     *
     * @throws InterruptedException if the caller is interrupted; the tasks are then interrupted too
     */
    static <T> List<T> invokeAll(List<? extends Callable<T>> tasks) throws InterruptedException {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                List<Future<T>> futures = new ArrayList<>();
                tasks.forEach(task -> futures.add(executor.submit(task)));
                List<T> results = new ArrayList<>();
                for (Future<T> task : futures) {
                    results.add(task.get());
                }
                return results;
            } catch (InterruptedException e) {
                // Closing the executor waits for running tasks, which would delay the cancellation.
                executor.shutdownNow();
                throw e;
            } catch (ExecutionException e) {
                throw new IllegalStateException("a part failed in a way that nobody thought of", e.getCause());
            }
        }
    }
}
