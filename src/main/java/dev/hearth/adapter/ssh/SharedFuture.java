// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.problem.ProblemException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Runs a task on its own thread, because JSch swallows interrupts.
 *
 * <p>Several callers can wait for the task, and each can stop waiting. When the last one stops, the task is
 * interrupted. Its thread is virtual, so the interrupt closes the socket that it is blocked on.
 */
final class SharedFuture<T> {
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Thread worker;
    private int waiterCount;
    private boolean abandoned;

    private SharedFuture(String name, Callable<T> work) {
        worker = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
    }

    static <T> SharedFuture<T> start(String name, Callable<T> work) {
        SharedFuture<T> shared = new SharedFuture<>(name, work);
        shared.worker.start();
        return shared;
    }

    /** Returns whether all callers have stopped waiting, in which case the result must not be used. */
    synchronized boolean isAbandoned() {
        return abandoned;
    }

    private synchronized void addWaiter() {
        waiterCount++;
    }

    private synchronized void removeWaiter(boolean gaveUp) {
        waiterCount--;
        if (gaveUp && waiterCount == 0 && !result.isDone()) {
            abandoned = true;
            worker.interrupt();
        }
    }

    boolean hasFailed() {
        return result.isCompletedExceptionally();
    }

    boolean hasSucceeded() {
        return result.isDone() && !hasFailed();
    }

    /** Returns the result. Call this only if {@link #hasSucceeded} is true. */
    T value() {
        return result.resultNow();
    }

    CompletableFuture<T> future() {
        return result;
    }

    T await() throws ProblemException, InterruptedException {
        boolean completed = false;
        addWaiter();
        try {
            T value = result.get();
            completed = true;
            return value;
        } catch (ExecutionException e) {
            completed = true;
            throw unwrap(e);
        } finally {
            removeWaiter(!completed);
        }
    }

    /** Returns the task's problem. Any other failure is a bug and is rethrown. */
    static ProblemException unwrap(ExecutionException e) {
        return switch (e.getCause()) {
            case ProblemException problemException ->
                new ProblemException(problemException.problem(), problemException);
            case RuntimeException unexpected -> throw unexpected;
            case Error unexpected -> throw unexpected;
            case null, default -> throw new IllegalStateException(e);
        };
    }
}
