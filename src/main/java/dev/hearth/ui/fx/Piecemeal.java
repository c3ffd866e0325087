// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.ArrayList;
import java.util.List;

/**
 * Work of the window's thread that is too long for one event, in parts: between them the window answers. Used on that
 * thread alone.
 */
public final class Piecemeal {
    private final List<Runnable> parts = new ArrayList<>();
    /** How many of them came from the part that is being done; -1 while none is. */
    private int own = -1;

    private boolean comes;

    /** What was not done yet of other work is forgotten. */
    public void begin(Runnable part) {
        forget();
        then(part);
    }

    public void forget() {
        parts.clear();
        own = Math.min(own, 0);
    }

    /** After the parts that are there; what a part adds comes before those that follow it. */
    public void then(Runnable part) {
        parts.add(own < 0 ? parts.size() : own++, part);
        come();
    }

    /** For whoever uses what comes of it: at once when nothing is left to be done. */
    public void afterwards(Runnable use) {
        if (goesOn()) {
            then(use);
        } else {
            use.run();
        }
    }

    /** Whether something is left to be done. */
    public boolean goesOn() {
        return !parts.isEmpty() || own >= 0;
    }

    /** For whoever needs what comes of it now. */
    public void finish() {
        while (!parts.isEmpty()) {
            part();
        }
    }

    private void next() {
        comes = false;
        if (!parts.isEmpty()) {
            part();
        }
        if (!parts.isEmpty()) {
            come();
        }
    }

    private void come() {
        if (!comes) {
            comes = true;
            UiThread.later(this::next);
        }
    }

    private void part() {
        Runnable part = parts.removeFirst();
        own = 0;
        boolean well = false;
        try {
            part.run();
            well = true;
        } finally {
            own = -1;
            if (!well) {
                // What follows builds on it.
                parts.clear();
            }
        }
    }
}
