// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a blocking network call under one overall timeout, in addition to any shorter timeouts of its own. Returns
 * immediately when interrupted.
 */
public final class TimeLimiter {
    /**
     * Extra time for the JVM's first TLS handshake, which takes two seconds of CPU on a busy machine and must not count
     * as a timeout of the peer.
     */
    public static final Duration TLS_GRACE_PERIOD = Duration.ofSeconds(5);

    private TimeLimiter() {}

    /**
     * Runs the call on a virtual thread, where an interrupt also closes the socket. Throws SocketTimeoutException on
     * timeout.
     */
    public static <T> T call(Duration timeout, Callable<T> call) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(call);
        Thread.ofVirtual().name("network").start(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw (IOException) new SocketTimeoutException("timed out after " + timeout).initCause(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }
}
