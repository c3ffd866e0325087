// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class ChunkedFxWorkIT {
    private final ChunkedFxWork work = new ChunkedFxWork();
    private final List<String> done = new ArrayList<>();

    @Test
    void processesOtherEventsBetweenChunks() {
        Fx.run(() -> {
            work.restart(() -> {
                done.add("first");
                UiThread.runLater(() -> done.add("a key"));
                work.enqueue(() -> done.add("second"));
            });
            done.add("goes on");
        });
        Fx.await("all chunks have run", () -> done.size() == 4);
        assertEquals(List.of("goes on", "first", "a key", "second"), done);
    }

    @Test
    void runWhenDoneWaitsOnlyForPendingChunks() {
        Fx.run(() -> {
            work.runWhenDone(() -> done.add("nothing to wait for"));
            work.restart(() -> work.enqueue(() -> done.add("made")));
            work.runWhenDone(() -> done.add("used"));
        });
        Fx.await("all chunks have run", () -> done.size() == 3);
        assertEquals(List.of("nothing to wait for", "made", "used"), done);
    }

    @Test
    void failedChunkDiscardsRemainingChunks() {
        Fx.run(() -> {
            work.restart(() -> {
                throw new IllegalStateException("a fault");
            });
            work.enqueue(() -> done.add("builds on it"));
            assertThrows(IllegalStateException.class, work::finishNow);
            assertFalse(work.isRunning());
            work.enqueue(() -> done.add("other work"));
            work.finishNow();
        });
        assertEquals(List.of("other work"), done);
    }

    @Test
    void finishNowRunsEachChunkOnce() {
        Fx.run(() -> {
            work.restart(() -> done.add("forgotten"));
            work.restart(() -> work.enqueue(() -> done.add("needed")));
            work.finishNow();
            done.add("used");
        });
        Fx.run(() -> {});
        assertEquals(List.of("needed", "used"), done);
    }
}
