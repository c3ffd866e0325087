// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.clock;

import dev.hearth.engine.execution.EngineClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A clock that does not advance while threads are using it. Once it has been idle briefly, it jumps to the wake time of
 * the next sleeping thread.
 *
 * <p>On a busy machine this makes a test slower but causes no timeouts, unlike an accelerated clock.
 */
public final class FastForwardClock implements EngineClock {
    private static final long IDLE_NANOS = 1_000_000;
    private static final Duration COALESCING_WINDOW = Duration.ofMillis(100);

    /**
     * Not a monitor, because a virtual thread that is interrupted while waiting on one may never wake up (observed on
     * JDK 25.0.3).
     */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition stateChanged = lock.newCondition();
    private final PriorityQueue<Sleeper> sleepers = new PriorityQueue<>(Comparator.comparing(Sleeper::wakeTime));
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private long lastAccessNanos = System.nanoTime();

    /** Not a record, because two sleepers with the same wake time must be distinct. */
    private static final class Sleeper {
        private final Instant wakeTime;

        Sleeper(Instant wakeTime) {
            this.wakeTime = wakeTime;
        }

        Instant wakeTime() {
            return wakeTime;
        }
    }

    @Override
    public Instant now() {
        lock.lock();
        try {
            lastAccessNanos = System.nanoTime();
            return now;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            awaitWakeTime(new Sleeper(now().plus(duration)));
        } finally {
            lock.unlock();
        }
    }

    private void awaitWakeTime(Sleeper sleeper) throws InterruptedException {
        sleepers.add(sleeper);
        stateChanged.signalAll();
        try {
            while (now.isBefore(sleeper.wakeTime())) {
                // The earliest sleeper advances the time for itself and for those that wake shortly after it.
                if (sleepers.peek() != sleeper) {
                    stateChanged.await();
                } else if (System.nanoTime() - lastAccessNanos >= IDLE_NANOS) {
                    now = sleeper.wakeTime().plus(COALESCING_WINDOW);
                    stateChanged.signalAll();
                } else {
                    stateChanged.awaitNanos(IDLE_NANOS);
                }
            }
        } finally {
            sleepers.remove(sleeper);
            lastAccessNanos = System.nanoTime();
            stateChanged.signalAll();
        }
    }
}
