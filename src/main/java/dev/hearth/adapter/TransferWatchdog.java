// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import dev.hearth.domain.problem.Problem;
import dev.hearth.port.TransferListener;
import java.time.Duration;

/**
 * Forwards the progress of a transfer and reports a stall while there is none. It has its own thread, because the
 * transfer's thread is blocked in a read or write.
 */
public final class TransferWatchdog implements TransferListener, AutoCloseable {

    /** How long a transfer may be idle before it counts as stalled. */
    public static final Duration STALL_AFTER = Duration.ofSeconds(15);

    private static final int CHECKS_PER_PERIOD = 5;

    private final TransferListener listener;
    private final Problem idleCause;
    private final Thread thread;
    /** Guards {@code closed} alone, so that cancelling a transfer does not wait for a progress listener. */
    private final Object closeLock = new Object();

    private Problem cause;
    private long lastBytes = -1;
    private int idleChecks;
    private boolean complete;
    private boolean closed;

    private TransferWatchdog(TransferListener listener, Problem idleCause, Duration stallAfter) {
        this.listener = listener;
        this.idleCause = idleCause;
        this.cause = idleCause;
        this.thread = Thread.ofVirtual()
                .name("transfer watchdog")
                .unstarted(() -> watch(stallAfter.dividedBy(CHECKS_PER_PERIOD)));
    }

    /** @param idleCause the cause to report, unless a failed attempt has revealed a more specific one */
    public static TransferWatchdog start(TransferListener listener, Problem idleCause, Duration stallAfter) {
        TransferWatchdog watchdog = new TransferWatchdog(listener, idleCause, stallAfter);
        watchdog.thread.start();
        return watchdog;
    }

    private void watch(Duration interval) {
        try {
            while (true) {
                Thread.sleep(interval);
                check();
            }
        } catch (InterruptedException e) {
            // The watchdog was closed.
        }
    }

    /** A complete transfer is not stalled, although syncing and verifying the file can take long. */
    private synchronized void check() {
        synchronized (closeLock) {
            if (!closed && !complete && ++idleChecks > CHECKS_PER_PERIOD) {
                listener.onStall(cause);
            }
        }
    }

    @Override
    public synchronized void onProgress(long bytes, long total) {
        if (bytes != lastBytes) {
            lastBytes = bytes;
            idleChecks = 0;
            cause = idleCause;
            complete = bytes == total;
            listener.onProgress(bytes, total);
        }
    }

    @Override
    public synchronized void onRetry(Problem failure, Duration pause) {
        cause = failure;
        listener.onRetry(failure, pause);
    }

    @Override
    public void close() {
        synchronized (closeLock) {
            closed = true;
        }
        thread.interrupt();
    }
}
