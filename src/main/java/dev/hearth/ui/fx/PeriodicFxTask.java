// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.time.Duration;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task periodically on the FX thread. A JavaFX animation would keep the pulse running sixty times a second,
 * however rarely it has work to do. Use only on the FX thread.
 */
public final class PeriodicFxTask {
    private final Duration interval;
    private final Runnable tick;
    private @Nullable Thread thread;
    /** Incremented on each start and stop, so that ticks still queued from an earlier period are ignored. */
    private int generation;

    public PeriodicFxTask(Duration interval, Runnable tick) {
        this.interval = interval;
        this.tick = tick;
    }

    /** Runs the task periodically while the node is in a scene. */
    public static void whileShown(Node node, Duration interval, Runnable tick) {
        PeriodicFxTask ticker = new PeriodicFxTask(interval, tick);
        node.sceneProperty().subscribe(scene -> ticker.setRunning(scene != null));
    }

    /** Starts or stops the periodic execution. Does nothing if it is already in that state. */
    public void setRunning(boolean running) {
        if (running && thread == null) {
            int ownGeneration = ++generation;
            thread = Thread.startVirtualThread(() -> run(ownGeneration));
        } else if (!running && thread != null) {
            thread.interrupt();
            thread = null;
            generation++;
        }
    }

    private void run(int ownGeneration) {
        try {
            while (true) {
                Thread.sleep(interval);
                UiThread.runLater(() -> {
                    if (generation == ownGeneration) {
                        tick.run();
                    }
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
