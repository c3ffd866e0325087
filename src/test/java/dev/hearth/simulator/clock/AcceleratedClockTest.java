// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceleratedClockTest {
    @Test
    void sleeperWakesSoonerWhenFactorIncreases() {
        AcceleratedClock clock = new AcceleratedClock(1);
        CompletableFuture<Instant> woken =
                CompletableFuture.supplyAsync(() -> sleepOneHour(clock)).orTimeout(20, TimeUnit.SECONDS);
        assertFalse(woken.isDone());
        Instant before = clock.now();
        clock.setFactor(10_000_000);
        assertFalse(clock.now().isBefore(before), "the clock never moves backwards");
        assertEquals(10_000_000, clock.factor());
        assertTrue(
                woken.join().isAfter(before.plus(Duration.ofMinutes(50))),
                "the thread slept for the requested simulated time");
    }

    private static Instant sleepOneHour(AcceleratedClock clock) {
        try {
            clock.sleep(Duration.ofHours(1));
            return clock.now();
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    @Test
    void rejectsNonPositiveFactor() {
        AcceleratedClock clock = AcceleratedClock.withDefaultSpeed();
        assertThrows(IllegalArgumentException.class, () -> clock.setFactor(0));
        assertThrows(IllegalArgumentException.class, () -> new AcceleratedClock(-1));
        assertEquals(5, clock.factor());
    }
}
