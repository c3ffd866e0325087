// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What other threads have for the window's, in order, until that has time: one call for many, because a call for each
 * blocks it.
 */
public final class Inbox<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean awaited = new AtomicBoolean();

    /** @return whether somebody has to be sent to {@link #take} it, until there is nothing more */
    public boolean add(T item) {
        items.add(item);
        return awaited.compareAndSet(false, true);
    }

    /** @return no more than so many; empty when there is nothing, and whoever is next to {@link #add} is told so */
    public List<T> take(int most) {
        List<T> taken = new ArrayList<>();
        for (T item = items.poll(); item != null; item = taken.size() < most ? items.poll() : null) {
            taken.add(item);
        }
        if (taken.isEmpty()) {
            awaited.set(false);
            // something that came in between was told that somebody is on the way
            if (!items.isEmpty() && awaited.compareAndSet(false, true)) {
                return take(most);
            }
        }
        return taken;
    }
}
