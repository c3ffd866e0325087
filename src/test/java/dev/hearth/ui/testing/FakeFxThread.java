// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.ui.page.run.FxThreadBatchDispatcher;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A stand-in for the FX thread, for testing view models with real background work but without a toolkit. */
public final class FakeFxThread implements Executor, FxThreadBatchDispatcher, AutoCloseable {
    private final ExecutorService executor = Executors.newSingleThreadExecutor();

    /** Ignores tasks after shutdown, as the FX thread does. */
    @Override
    public synchronized void execute(Runnable task) {
        if (!executor.isShutdown()) {
            executor.execute(task);
        }
    }

    @Override
    public <T> Consumer<T> connect(Consumer<List<T>> sink) {
        return item -> execute(() -> sink.accept(List.of(item)));
    }

    public <T> T get(Callable<T> task) {
        try {
            return executor.submit(task).get(1, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new AssertionError("A task on the fake FX thread failed or timed out", e);
        }
    }

    public void run(Runnable task) {
        get(() -> {
            task.run();
            return null;
        });
    }

    /** Waits until the condition, polled on this thread, is true. */
    public void await(String description, Callable<Boolean> condition) {
        CompletableFuture<Boolean> satisfied = new CompletableFuture<>();
        execute(new Runnable() {
            @Override
            public void run() {
                try {
                    if (condition.call()) {
                        satisfied.complete(true);
                    } else if (!satisfied.isDone()) {
                        CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, FakeFxThread.this)
                                .execute(this);
                    }
                } catch (Exception e) {
                    satisfied.completeExceptionally(e);
                }
            }
        });
        try {
            satisfied.get(5, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            satisfied.cancel(true);
            throw new AssertionError("Timed out waiting until " + description, e);
        }
    }

    @Override
    public synchronized void close() {
        executor.shutdown();
    }
}
