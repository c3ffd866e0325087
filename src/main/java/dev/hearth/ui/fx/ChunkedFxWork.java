// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs FX thread work that is too long for one event as a sequence of chunks (short tasks, one per event), so that the
 * UI stays responsive between them. Use only on the FX thread.
 */
public final class ChunkedFxWork {
    private final List<Runnable> chunks = new ArrayList<>();
    /** The number of chunks that the running chunk has added, or -1 if none is running. */
    private int insertIndex = -1;

    private boolean scheduled;

    /** Discards pending chunks and starts new work. */
    public void restart(Runnable chunk) {
        cancel();
        enqueue(chunk);
    }

    public void cancel() {
        chunks.clear();
        insertIndex = Math.min(insertIndex, 0);
    }

    /** Appends a chunk. Chunks added by a running chunk run before those that were already queued. */
    public void enqueue(Runnable chunk) {
        chunks.add(insertIndex < 0 ? chunks.size() : insertIndex++, chunk);
        schedule();
    }

    /** Runs an action after all pending chunks, or immediately if there are none. */
    public void runWhenDone(Runnable action) {
        if (isRunning()) {
            enqueue(action);
        } else {
            action.run();
        }
    }

    /** Returns whether any chunk is pending or running. */
    public boolean isRunning() {
        return !chunks.isEmpty() || insertIndex >= 0;
    }

    /** Runs all pending chunks immediately. */
    public void finishNow() {
        while (!chunks.isEmpty()) {
            runNextChunk();
        }
    }

    private void onScheduled() {
        scheduled = false;
        if (!chunks.isEmpty()) {
            runNextChunk();
        }
        if (!chunks.isEmpty()) {
            schedule();
        }
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            UiThread.runLater(this::onScheduled);
        }
    }

    private void runNextChunk() {
        Runnable chunk = chunks.removeFirst();
        insertIndex = 0;
        boolean succeeded = false;
        try {
            chunk.run();
            succeeded = true;
        } finally {
            insertIndex = -1;
            if (!succeeded) {
                // Discard the remaining chunks, because they depend on the one that failed.
                chunks.clear();
            }
        }
    }
}
