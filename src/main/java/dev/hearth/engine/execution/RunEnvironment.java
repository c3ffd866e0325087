// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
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

    /** Logs a line. If the log consumer throws, that line is lost but the step continues. */
    void log(StepId step, LocalizableMessage line) {
        try {
            logSink.accept(new StepLogLine(now(), step, line));
        } catch (RuntimeException e) {
            LOG.warn("Failed to write a log line of step {}", step, e);
        }
    }
}
