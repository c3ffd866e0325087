// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.Message;
import dev.hearth.engine.plan.StepId;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services that all steps of a run share: the clock, the write lock and the log. */
record RunEnvironment(EngineClock clock, WriteLock writeLock, Consumer<StepLogLine> logSink) {
    private static final Logger LOG = LoggerFactory.getLogger(RunEnvironment.class);

    Instant now() {
        return clock.now();
    }

    /** Logs a line. If the sink throws, only that line is lost. */
    void log(StepId step, Message line) {
        try {
            logSink.accept(new StepLogLine(now(), step, line));
        } catch (RuntimeException e) {
            LOG.warn("a line of {} was lost", step, e);
        }
    }
}
