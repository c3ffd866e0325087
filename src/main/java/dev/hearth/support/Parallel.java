// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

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

/** Runs the same call for many items on virtual threads, for work whose time is dominated by network round trips. */
public final class Parallel {
    /** The default limit of concurrent calls. Each needs its own connection, and the server has other clients too. */
    public static final int MAX_CONCURRENCY = 8;

    private static final ThreadFactory THREAD_FACTORY =
            Thread.ofVirtual().name("parallel").factory();

    private Parallel() {}

    @FunctionalInterface
    public interface Call<T, R, E extends Exception> {
        R apply(T each) throws E, InterruptedException;
    }

    /** Runs at most {@link #MAX_CONCURRENCY} calls at a time. See {@link #map(List, int, Call)}. */
    public static <T, R, E extends Exception> List<R> map(List<T> items, Call<? super T, ? extends R, E> call)
            throws E, InterruptedException {
        return map(items, MAX_CONCURRENCY, call);
    }

    /**
     * Starts all calls at once, for calls that go to different hosts or wait for each other. See {@link #map(List, int,
     * Call)}.
     */
    public static <T, R, E extends Exception> List<R> mapAllAtOnce(List<T> items, Call<? super T, ? extends R, E> call)
            throws E, InterruptedException {
        return map(items, items.size(), call);
    }

    /**
     * Behaves like a loop: returns the results in order, or throws the first exception in that order. No call is still
     * running when the method returns or throws. An interrupt or a failure interrupts the running calls.
     */
    public static <T, R, E extends Exception> List<R> map(
            List<T> items, int maxConcurrency, Call<? super T, ? extends R, E> call) throws E, InterruptedException {
        if (items.isEmpty()) {
            return List.of();
        }
        // Closing the executor waits for the calls, whether or not they were interrupted.
        try (ExecutorService executor =
                Executors.newFixedThreadPool(Math.min(maxConcurrency, items.size()), THREAD_FACTORY)) {
            try {
                List<Future<? extends R>> futures = new ArrayList<>();
                items.forEach(each -> futures.add(executor.submit(() -> call.apply(each))));
                List<R> results = new ArrayList<>();
                for (Future<? extends R> each : futures) {
                    results.add(each.get());
                }
                return results;
            } catch (ExecutionException e) {
                throw Parallel.<E>unwrap(e);
            } finally {
                executor.shutdownNow();
            }
        }
    }

    /**
     * Returns the first non-empty result and interrupts the remaining calls, or returns empty if there is none.
     *
     * @throws E if a call threw it before a result was found
     */
    public static <T, R, E extends Exception> Optional<R> findFirst(List<T> items, Call<? super T, Optional<R>, E> call)
            throws E, InterruptedException {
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
                throw Parallel.<E>unwrap(e);
            } finally {
                executor.shutdownNow();
            }
        }
    }

    /** Returns or rethrows the exception that the call threw. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A call can throw no other checked exception.
    private static <E extends Exception> E unwrap(ExecutionException e) throws InterruptedException {
        return switch (e.getCause()) {
            case InterruptedException interrupted -> throw interrupted;
            case RuntimeException fault -> throw fault;
            case Exception checked -> (E) checked;
            case Error error -> throw error;
            case null, default -> throw new IllegalStateException(e);
        };
    }
}
