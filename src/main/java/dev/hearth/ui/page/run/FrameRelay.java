// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.ui.fx.Inbox;
import dev.hearth.ui.fx.UiThread;
import java.util.List;
import java.util.function.Consumer;
import javafx.animation.AnimationTimer;

/**
 * Hands over once a frame, and costs nothing while there is nothing (platform notes 5: a call for each line blocks the
 * window).
 */
public final class FrameRelay implements Relay {
    /** A frame takes no more than this many, so that a flood leaves time to draw. */
    private static final int FRAME = 5_000;

    @Override
    public <T> Consumer<T> to(Consumer<List<T>> sink) {
        return new Drain<>(sink)::offer;
    }

    private static final class Drain<T> {
        private final Inbox<T> inbox = new Inbox<>();
        private final Consumer<List<T>> sink;
        private final AnimationTimer timer = new AnimationTimer() {
            @Override
            public void handle(long now) {
                drain();
            }
        };

        Drain(Consumer<List<T>> sink) {
            this.sink = sink;
        }

        void offer(T item) {
            if (inbox.add(item)) {
                UiThread.later(timer::start);
            }
        }

        private void drain() {
            List<T> batch = inbox.take(FRAME);
            if (batch.isEmpty()) {
                timer.stop();
            } else {
                sink.accept(batch);
            }
        }
    }
}
