// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Cancellable background work on any number of threads. Cancelling interrupts the threads and discards their results.
 */
public final class BackgroundTask {
    private final Executor background;
    private final Executor ui;
    private final Set<Thread> threads = new HashSet<>();
    private boolean cancelled;

    public BackgroundTask(Executor background, Executor ui) {
        this.background = background;
        this.ui = ui;
    }

    /** Runs a job in the background, unless the task is cancelled before the job starts. */
    public void run(Runnable job) {
        background.execute(() -> {
            boolean shouldRun = registerThread();
            try {
                if (shouldRun) {
                    job.run();
                }
            } finally {
                unregisterThread();
            }
        });
    }

    /** Runs an update on the FX thread, unless the task is cancelled before it runs. */
    public void publish(Runnable update) {
        ui.execute(() -> {
            if (!isCancelled()) {
                update.run();
            }
        });
    }

    public synchronized void cancel() {
        cancelled = true;
        threads.forEach(Thread::interrupt);
    }

    public synchronized boolean isCancelled() {
        return cancelled;
    }

    private synchronized boolean registerThread() {
        threads.add(Thread.currentThread());
        return !cancelled;
    }

    /** Clears this task's interrupt, so that the next user of the thread does not see it. */
    private synchronized void unregisterThread() {
        threads.remove(Thread.currentThread());
        if (cancelled) {
            var _ = Thread.interrupted();
        }
    }
}
