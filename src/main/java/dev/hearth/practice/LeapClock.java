// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.engine.exec.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Time that stands still while anybody asks for it, and leaps to the next who wants to wake when nobody has for a
 * moment. A machine that is busy with other things makes a test slower and lets nobody's patience run out, as a clock
 * that runs fast would.
 */
public final class LeapClock implements Clock {
    private static final long QUIET_NANOS = 1_000_000;
    private static final Duration TOGETHER = Duration.ofMillis(100);

    /**
     * No monitor: a virtual thread that is interrupted while it waits for one may never wake (seen on JDK 25.0.3; ADR
     * 9).
     */
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition woken = lock.newCondition();
    private final PriorityQueue<Sleeper> sleepers = new PriorityQueue<>(Comparator.comparing(Sleeper::wakes));
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private long asked = System.nanoTime();

    /** Not a record: two who wake at the same moment are two. */
    private static final class Sleeper {
        private final Instant wakes;

        Sleeper(Instant wakes) {
            this.wakes = wakes;
        }

        Instant wakes() {
            return wakes;
        }
    }

    @Override
    public Instant now() {
        lock.lock();
        try {
            asked = System.nanoTime();
            return now;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            leap(new Sleeper(now().plus(duration)));
        } finally {
            lock.unlock();
        }
    }

    private void leap(Sleeper me) throws InterruptedException {
        sleepers.add(me);
        woken.signalAll();
        try {
            while (now.isBefore(me.wakes())) {
                // The one who wakes next makes time leap, for itself and those who would wake almost with it.
                if (sleepers.peek() != me) {
                    woken.await();
                } else if (System.nanoTime() - asked >= QUIET_NANOS) {
                    now = me.wakes().plus(TOGETHER);
                    woken.signalAll();
                } else {
                    woken.awaitNanos(QUIET_NANOS);
                }
            }
        } finally {
            sleepers.remove(me);
            asked = System.nanoTime();
            woken.signalAll();
        }
    }
}
