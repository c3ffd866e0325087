// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.ui.draft.Autosave;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Schedules the window's delayed tasks. Tasks submitted after the executor has been shut down are dropped. */
record ExecutorDelayScheduler(ScheduledExecutorService executor) implements Autosave.DelayScheduler {
    @Override
    public Runnable schedule(Duration delay, Runnable task) {
        try {
            ScheduledFuture<?> future =
                    executor.schedule(() -> runReportingErrors(task), delay.toMillis(), TimeUnit.MILLISECONDS);
            return () -> future.cancel(false);
        } catch (RejectedExecutionException _) {
            return () -> {};
        }
    }

    /** Passes exceptions to the uncaught exception handler, because a scheduled executor would swallow them. */
    private static void runReportingErrors(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }
}
