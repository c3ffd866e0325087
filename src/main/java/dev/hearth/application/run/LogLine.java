// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import java.time.Instant;

/**
 * A line of the log.
 *
 * @param step the id of its step, or empty
 * @param component the component of that step, or empty
 * @param text the text in the UI language
 * @param original the untranslated text, for reports
 */
public record LogLine(
        Instant at, String step, String component, LogLevel level, String text, LocalizableMessage original) {
    public LogLine(Instant at, String step, String component, LogLevel level, String text) {
        this(at, step, component, level, text, LocalizableMessage.verbatim(text));
    }

    /** Creates a line for the output of a running step. */
    public static LogLine output(Instant at, StepId step, LocalizableMessage message, Plan plan) {
        LogLine line = of(at, step, LogLevel.OUTPUT, message.english(), plan);
        return new LogLine(at, line.step(), line.component(), line.level(), line.text(), message);
    }

    /** Creates a line about a step of a plan. */
    public static LogLine of(Instant at, StepId step, LogLevel level, String text, Plan plan) {
        return new LogLine(
                at,
                step.value(),
                plan.ordinal(step).map(plan::info).map(StepInfo::component).orElse(""),
                level,
                text);
    }

    /** Returns a copy with another display text. */
    public LogLine withText(String newText) {
        return new LogLine(at, step, component, level, newText, original);
    }
}
