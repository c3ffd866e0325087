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

class InboxTest {
    private final Inbox<Integer> inbox = new Inbox<>();

    @Test
    void onlyTheFirstAsksForSomebodyUntilAllWasTaken() {
        assertTrue(inbox.add(1));
        assertFalse(inbox.add(2));
        assertFalse(inbox.add(3));
        assertEquals(List.of(1, 2), inbox.take(2));
        assertFalse(inbox.add(4), "somebody is still on the way");
        assertEquals(List.of(3, 4), inbox.take(9));
        assertEquals(List.of(), inbox.take(9));
        assertTrue(inbox.add(5));
    }

    /**
     * Whoever adds while the last look finds nothing must not be left alone with it; the rounds try each moment around
     * it.
     */
    @Test
    void nothingIsForgottenBetweenTwoThreads() throws Exception {
        try (ExecutorService window = Executors.newSingleThreadExecutor()) {
            for (int round = 0; round < 15_000; round++) {
                Inbox<Integer> shared = new Inbox<>();
                List<Integer> seen = new ArrayList<>();
                assertTrue(shared.add(1));
                AtomicBoolean begun = new AtomicBoolean();
                Future<?> taking = window.submit(() -> {
                    begun.set(true);
                    empty(shared, seen);
                });
                while (!begun.get()) {
                    Thread.onSpinWait();
                }
                for (int moment = 0; moment < round % 300; moment++) {
                    Thread.onSpinWait();
                }
                boolean alone = shared.add(2);
                taking.get();
                if (alone) {
                    empty(shared, seen);
                }
                assertEquals(List.of(1, 2), seen);
            }
        }
    }

    private static void empty(Inbox<Integer> from, List<Integer> seen) {
        for (List<Integer> taken = from.take(7); !taken.isEmpty(); taken = from.take(7)) {
            seen.addAll(taken);
        }
    }
}
