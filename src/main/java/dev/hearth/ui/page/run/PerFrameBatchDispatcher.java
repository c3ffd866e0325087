// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.ui.fx.BatchingQueue;
import dev.hearth.ui.fx.UiThread;
import java.util.List;
import java.util.function.Consumer;
import javafx.animation.AnimationTimer;

/**
 * Delivers items from other threads to the FX thread in one batch per frame, and costs nothing while idle. Submitting
 * one FX task per log line would freeze the window.
 */
public final class PerFrameBatchDispatcher implements FxThreadBatchDispatcher {
    /** The maximum number of items per frame, so that a flood of items leaves time for rendering. */
    private static final int MAX_BATCH_SIZE = 5_000;

    @Override
    public <T> Consumer<T> connect(Consumer<List<T>> sink) {
        return new Drain<>(sink)::offer;
    }

    private static final class Drain<T> {
        private final BatchingQueue<T> inbox = new BatchingQueue<>();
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
                UiThread.runLater(timer::start);
            }
        }

        private void drain() {
            List<T> batch = inbox.drain(MAX_BATCH_SIZE);
            if (batch.isEmpty()) {
                timer.stop();
            } else {
                sink.accept(batch);
            }
        }
    }
}
