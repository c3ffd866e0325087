// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Queues items from other threads for the FX thread, in order. The FX thread handles many items in one task, because
 * one task per item would block it.
 */
public final class BatchingQueue<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();

    /** @return whether the caller must schedule a consumer that calls {@link #drain} until the queue is empty */
    public boolean add(T item) {
        items.add(item);
        return drainScheduled.compareAndSet(false, true);
    }

    /**
     * Removes up to the given number of items.
     *
     * @return the items; if there are none, the next {@link #add} returns true
     */
    public List<T> drain(int maxItems) {
        List<T> batch = new ArrayList<>();
        for (T item = items.poll(); item != null; item = batch.size() < maxItems ? items.poll() : null) {
            batch.add(item);
        }
        if (batch.isEmpty()) {
            drainScheduled.set(false);
            // An item added in the meantime did not schedule a consumer, because this one was still active.
            if (!items.isEmpty() && drainScheduled.compareAndSet(false, true)) {
                return drain(maxItems);
            }
        }
        return batch;
    }
}
