// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.ui.fx.PeriodicFxTask;
import java.time.Duration;
import java.util.function.IntConsumer;

/** Ticks five times a second while a step is running, unless the user prefers reduced motion. */
final class GraphAnimation {
    private final PeriodicFxTask ticker;
    private int ticks;
    private boolean enabled = true;

    /**
     * Creates the animation.
     *
     * @param tick receives the number of ticks so far
     */
    GraphAnimation(IntConsumer tick) {
        ticker = new PeriodicFxTask(Duration.ofMillis(200), () -> tick.accept(++ticks));
    }

    void setEnabled(boolean value) {
        enabled = value;
        if (!value) {
            ticker.setRunning(false);
        }
    }

    void setActive(boolean active) {
        ticker.setRunning(active && enabled);
    }

    boolean isRunning() {
        return ticker.isRunning();
    }
}
