// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BatchingQueueTest {
    private final BatchingQueue<Integer> queue = new BatchingQueue<>();

    @Test
    void requestsConsumerOnlyOnceUntilDrained() {
        assertTrue(queue.add(1));
        assertFalse(queue.add(2));
        assertFalse(queue.add(3));
        assertEquals(List.of(1, 2), queue.drain(2));
        assertFalse(queue.add(4), "the scheduled consumer is still draining the queue");
        assertEquals(List.of(3, 4), queue.drain(9));
        assertEquals(List.of(), queue.drain(9));
        assertTrue(queue.add(5));
    }

    /**
     * An item added just as the consumer finds the queue empty must not be stranded. The rounds vary the timing around
     * that moment.
     */
    @Test
    void losesNoItemWhenAddRacesWithDrain() throws Exception {
        try (ExecutorService consumer = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 15_000; round++) {
                BatchingQueue<Integer> shared = new BatchingQueue<>();
                List<Integer> received = new ArrayList<>();
                assertTrue(shared.add(1));
                AtomicBoolean started = new AtomicBoolean();
                Future<?> draining = consumer.submit(() -> {
                    started.set(true);
                    drainAll(shared, received);
                });
                while (!started.get()) {
                    Thread.onSpinWait();
                }
                for (int spin = 0; spin < round % 300; spin++) {
                    Thread.onSpinWait();
                }
                boolean mustDrain = shared.add(2);
                draining.get();
                if (mustDrain) {
                    drainAll(shared, received);
                }
                assertEquals(List.of(1, 2), received);
            }
        }
    }

    private static void drainAll(BatchingQueue<Integer> from, List<Integer> received) {
        for (List<Integer> batch = from.drain(7); !batch.isEmpty(); batch = from.drain(7)) {
            received.addAll(batch);
        }
    }
}
