// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Passes bytes from one thread to another, with a read timeout. It carries an SSH session that is tunneled through a
 * jump host.
 *
 * <p>Writes never block, to avoid a deadlock: the writer is the only thread that receives data for the jump host's
 * session, and the pipe's reader may itself be waiting for that thread before it can send. The buffer stays small
 * because the reader decrypts as fast as the writer does.
 */
final class UnboundedPipe extends InputStream {
    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private int position;
    private boolean closed;
    private int timeoutMillis;

    /**
     * Sets the read timeout.
     *
     * @param millis 0 for no timeout, as in {@link java.net.Socket#setSoTimeout}
     */
    synchronized void setTimeout(int millis) {
        timeoutMillis = millis;
    }

    OutputStream sink() {
        return new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                synchronized (UnboundedPipe.this) {
                    if (length > 0 && !closed) {
                        chunks.add(java.util.Arrays.copyOfRange(bytes, offset, offset + length));
                        UnboundedPipe.this.notifyAll();
                    }
                }
            }

            @Override
            public void close() {
                UnboundedPipe.this.close();
            }
        };
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public synchronized int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        awaitData();
        byte[] first = chunks.peek();
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.length - position);
        System.arraycopy(first, position, buffer, offset, count);
        position += count;
        if (position == first.length) {
            chunks.remove();
            position = 0;
        }
        return count;
    }

    private void awaitData() throws IOException {
        long deadline = timeoutMillis == 0 ? Long.MAX_VALUE : System.nanoTime() + timeoutMillis * 1_000_000L;
        while (chunks.isEmpty() && !closed) {
            long remainingMillis = timeoutMillis == 0 ? 60_000 : (deadline - System.nanoTime()) / 1_000_000 + 1;
            if (timeoutMillis != 0 && System.nanoTime() >= deadline) {
                throw new SocketTimeoutException("read timed out after " + timeoutMillis + " ms");
            }
            try {
                wait(Math.max(1, remainingMillis));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new java.io.InterruptedIOException("interrupted");
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
