// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import java.util.function.BooleanSupplier;
import javafx.animation.AnimationTimer;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/**
 * Waits until two frames have been drawn in which some content is visible, at which point the user can see that
 * content. Use only on the FX thread.
 */
final class FrameWaiter extends AnimationTimer {
    /**
     * The system property with a CSS selector for what must be in the window when startup time is measured
     * (installers/measure).
     */
    private static final String MEASURE_PROPERTY = "hearth.measure";

    private final BooleanSupplier isVisible;
    private final Runnable callback;
    private int framesStarted;

    private FrameWaiter(BooleanSupplier isVisible, Runnable callback) {
        this.isVisible = isVisible;
        this.callback = callback;
    }

    static void afterDrawn(BooleanSupplier isVisible, Runnable callback) {
        new FrameWaiter(isVisible, callback).start();
    }

    /** Prints the time at which the window is usable. The measuring script knows when it started the process. */
    static void reportStartupTime(Scene scene) {
        @Nullable String selector = System.getProperty(MEASURE_PROPERTY);
        if (selector != null) {
            afterDrawn(
                    () -> scene.lookup(selector) != null,
                    () -> System.out.println("second-frame " + System.currentTimeMillis()));
        }
    }

    /** Called at the start of each frame, so two frames have been drawn at the third call. */
    @Override
    public void handle(long now) {
        if (isVisible.getAsBoolean() && ++framesStarted == 3) {
            stop();
            callback.run();
        }
    }
}
