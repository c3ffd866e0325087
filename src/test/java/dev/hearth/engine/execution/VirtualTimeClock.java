// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import java.time.Duration;
import java.time.Instant;

/** A clock that advances when a thread sleeps on it, so that waits take no real time. */
final class VirtualTimeClock implements EngineClock {
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");

    @Override
    public synchronized Instant now() {
        return now;
    }

    @Override
    public synchronized void sleep(Duration duration) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("Interrupted before sleeping for " + duration);
        }
        now = now.plus(duration);
    }
}
