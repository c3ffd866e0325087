// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Captures stdout or stderr of a remote command.
 *
 * <p>Anything before the start marker is a preamble from sudo or a login script. Anything after it is the command's
 * output, which is kept up to a limit. The rest is read and discarded, or the command would block.
 */
final class CommandOutputStream extends OutputStream {
    private static final int PREAMBLE_LIMIT = 16 << 10;

    private final CommandMarkers markers;
    private final int limit;
    private final Consumer<Signal> signals;
    private final StringBuilder preamble = new StringBuilder();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private String pending = "";
    private boolean started;
    private long truncatedBytes;

    /** An event that the stream reports to the code running the command. */
    enum Signal {
        PROMPT,
        STARTED,
        ENDED
    }

    /**
     * Creates a stream.
     *
     * @param limit the maximum number of output bytes to keep
     */
    CommandOutputStream(CommandMarkers markers, int limit, Consumer<Signal> signals) {
        this.markers = markers;
        this.limit = limit;
        this.signals = signals;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (started) {
            capture(bytes, offset, length);
            return;
        }
        // Latin-1 maps each byte to one character, whatever the real encoding is.
        pending += new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        while (!started) {
            int prompt = pending.indexOf(markers.prompt());
            int start = pending.indexOf(markers.started());
            if (prompt >= 0 && (start < 0 || prompt < start)) {
                consume(prompt, markers.prompt().length());
                signals.accept(Signal.PROMPT);
            } else if (start >= 0) {
                consume(start, markers.started().length());
                started = true;
                byte[] rest = pending.getBytes(StandardCharsets.ISO_8859_1);
                pending = "";
                capture(rest, 0, rest.length);
                signals.accept(Signal.STARTED);
            } else {
                // A marker may be split across writes, so hold back enough trailing characters to contain the beginning
                // of one.
                int safeLength =
                        Math.max(0, pending.length() - markers.started().length());
                consume(safeLength, 0);
                return;
            }
        }
    }

    private void consume(int preambleLength, int markerLength) {
        if (preamble.length() < PREAMBLE_LIMIT) {
            preamble.append(pending, 0, preambleLength);
        }
        pending = pending.substring(preambleLength + markerLength);
    }

    private void capture(byte[] bytes, int offset, int length) {
        int fits = (int) Math.min(length, (long) limit - output.size());
        output.write(bytes, offset, fits);
        truncatedBytes += length - fits;
    }

    @Override
    public void close() {
        signals.accept(Signal.ENDED);
    }

    synchronized boolean hasStarted() {
        return started;
    }

    /** Returns the text before the start marker, without sudo prompts. */
    synchronized String preamble() {
        String all = preamble + pending;
        return new String(all.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8).strip();
    }

    /** Returns the command's output, with a note at the end if it was truncated. */
    synchronized String text() {
        String text = output.toString(StandardCharsets.UTF_8);
        return truncatedBytes == 0 ? text : text + "\n[... " + truncatedBytes + " more bytes]\n";
    }
}
