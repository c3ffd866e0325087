// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.time.Duration;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * Ticks on the window's thread while it is on. An animation of the toolkit's own would keep its pulse running sixty
 * times a second, however seldom it has something to do. Used on the window's thread alone.
 */
public final class Ticker {
    private final Duration every;
    private final Runnable tick;
    private @Nullable Thread thread;
    /** Counts turns: what an earlier one still has on its way is not heard. */
    private int turns;

    public Ticker(Duration every, Runnable tick) {
        this.every = every;
        this.tick = tick;
    }

    /** On for as long as the part is in a window. */
    public static void whileShown(Node part, Duration every, Runnable tick) {
        Ticker ticker = new Ticker(every, tick);
        part.sceneProperty().subscribe(scene -> ticker.turn(scene != null));
    }

    /** Nothing happens when it is so already. */
    public void turn(boolean on) {
        if (on && thread == null) {
            int mine = ++turns;
            thread = Thread.startVirtualThread(() -> run(mine));
        } else if (!on && thread != null) {
            thread.interrupt();
            thread = null;
            turns++;
        }
    }

    public boolean on() {
        return thread != null;
    }

    private void run(int mine) {
        try {
            while (true) {
                Thread.sleep(every);
                UiThread.later(() -> {
                    if (turns == mine) {
                        tick.run();
                    }
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
