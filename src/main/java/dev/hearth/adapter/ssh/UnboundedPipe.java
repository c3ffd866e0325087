// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Passes bytes from one thread to another, with a read timeout. It carries an SSH session that is tunneled through a
 * jump host.
 *
 * <p>Writes never block, to avoid a deadlock: the writer is the only thread that receives data for the jump host's
 * session, and the pipe's reader may itself be waiting for that thread before it can send. The buffer stays small
 * because the reader decrypts as fast as the writer does.
 */
final class UnboundedPipe extends InputStream {
    private static final byte[] END = new byte[0];

    private final BlockingQueue<byte[]> chunks = new LinkedBlockingQueue<>();
    private volatile boolean closed;
    private volatile int timeoutMillis;
    /** The rest of the chunk that is being read. Only one thread reads at a time. */
    private ByteBuffer current = ByteBuffer.allocate(0);

    /** @param millis 0 for no timeout, as in {@link java.net.Socket#setSoTimeout} */
    void setTimeout(int millis) {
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
                if (length > 0 && !closed) {
                    chunks.add(Arrays.copyOfRange(bytes, offset, offset + length));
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
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!current.hasRemaining()) {
            current = ByteBuffer.wrap(closed && chunks.isEmpty() ? END : awaitChunk());
        }
        int count = Math.min(length, current.remaining());
        current.get(buffer, offset, count);
        return count == 0 ? -1 : count;
    }

    private byte[] awaitChunk() throws IOException {
        int millis = timeoutMillis;
        try {
            byte[] chunk = millis == 0 ? chunks.take() : chunks.poll(millis, TimeUnit.MILLISECONDS);
            if (chunk == null) {
                throw new SocketTimeoutException("read timed out after " + millis + " ms");
            }
            return chunk;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        closed = true;
        chunks.add(END);
    }
}
