// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Keeps output up to a limit. The rest is accepted and discarded, or the command would block. */
final class BoundedOutput extends OutputStream {
    /** The limit for messages from sudo or the login shell. */
    static final int MESSAGE_LIMIT = 16 << 10;

    private final int limit;
    private final Runnable onClose;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private long truncatedBytes;

    BoundedOutput(int limit) {
        this(limit, () -> {});
    }

    BoundedOutput(int limit, Runnable onClose) {
        this.limit = limit;
        this.onClose = onClose;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        int fits = Math.min(length, limit - kept.size());
        kept.write(bytes, offset, fits);
        truncatedBytes += length - fits;
    }

    @Override
    public void close() {
        onClose.run();
    }

    /** Returns the output, with a note at the end if it was truncated. */
    synchronized String text() {
        String text = kept.toString(StandardCharsets.UTF_8);
        return truncatedBytes == 0 ? text : text + "\n[... " + truncatedBytes + " more bytes]\n";
    }
}
