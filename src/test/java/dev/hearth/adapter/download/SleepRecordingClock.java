// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.engine.execution.EngineClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A clock that records each sleep and returns immediately. */
final class SleepRecordingClock implements EngineClock {
    final List<Duration> sleeps = Collections.synchronizedList(new ArrayList<>());

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public void sleep(Duration duration) {
        sleeps.add(duration);
    }
}
