// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.step;

import dev.hearth.domain.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;

/**
 * Runs the same call for many items with bounded concurrency, because the round trips to the server dominate the time.
 */
public final class Parallel {
    /** The maximum number of concurrent calls. Each needs its own connection, and the server has other clients too. */
    public static final int MAX_CONCURRENCY = 8;

    private static final ThreadFactory THREAD_FACTORY =
            Thread.ofVirtual().name("side-by-side").factory();

    private Parallel() {}

    /** The call for one item. */
    @FunctionalInterface
    public interface Call<T, R> {
        R apply(T each) throws ProblemException, InterruptedException;
    }

    /**
     * Behaves like a loop: returns the results in order, or throws the first exception in that order. No call is still
     * running when the method returns or throws. An interrupt or a failure interrupts the running calls.
     */
    public static <T, R> List<R> map(List<T> items, Call<? super T, ? extends R> call)
            throws ProblemException, InterruptedException {
        if (items.isEmpty()) {
            return List.of();
        }
        // Closing the executor waits for the calls, whether or not they were interrupted.
        try (ExecutorService executor =
                Executors.newFixedThreadPool(Math.min(MAX_CONCURRENCY, items.size()), THREAD_FACTORY)) {
            try {
                List<Future<? extends R>> futures = new ArrayList<>();
                items.forEach(each -> futures.add(executor.submit(() -> call.apply(each))));
                List<R> results = new ArrayList<>();
                for (Future<? extends R> each : futures) {
                    results.add(each.get());
                }
                return results;
            } catch (ExecutionException e) {
                throw unwrap(e);
            } finally {
                executor.shutdownNow();
            }
        }
    }

    /**
     * Returns the first non-empty result and interrupts the remaining calls, or returns empty if there is none.
     *
     * @throws ProblemException if a call threw it before a result was found
     */
    public static <T, R> Optional<R> findFirst(List<T> items, Call<? super T, Optional<R>> call)
            throws ProblemException, InterruptedException {
        try (ExecutorService executor = Executors.newThreadPerTaskExecutor(THREAD_FACTORY)) {
            try {
                CompletionService<Optional<R>> futures = new ExecutorCompletionService<>(executor);
                items.forEach(each -> futures.submit(() -> call.apply(each)));
                Optional<R> result = Optional.empty();
                for (int i = 0; i < items.size() && result.isEmpty(); i++) {
                    result = futures.take().get();
                }
                return result;
            } catch (ExecutionException e) {
                throw unwrap(e);
            } finally {
                executor.shutdownNow();
            }
        }
    }

    /** Returns or rethrows the exception that the call threw. */
    private static ProblemException unwrap(ExecutionException e) throws InterruptedException {
        return switch (e.getCause()) {
            case ProblemException problem -> problem;
            case InterruptedException interrupted -> throw interrupted;
            case RuntimeException fault -> throw fault;
            case Error error -> throw error;
            case null, default -> throw new IllegalStateException(e);
        };
    }
}
