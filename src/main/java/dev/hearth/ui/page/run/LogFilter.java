// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.LogLevel;
import dev.hearth.application.run.LogLine;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects log lines. An empty component matches everything.
 *
 * @param target the first segment of a step ID: a node name, {@code cluster} or {@code desktop}
 * @param component the component of the step
 * @param minLevel the minimum level
 * @param step a step ID
 * @param text a case-insensitive substring of the line or the step ID
 * @param steps the IDs of the steps that the line may belong to
 */
record LogFilter(String target, String component, LogLevel minLevel, String step, String text, Set<String> steps) {
    LogFilter(String target, String component, LogLevel minLevel, String step, String text) {
        this(target, component, minLevel, step, text, Set.of());
    }

    Predicate<LogLine> predicate() {
        String needle = text.strip().toLowerCase(Locale.ROOT);
        return line -> (target.isEmpty() || line.step().startsWith(target + "/"))
                && (component.isEmpty() || line.component().equals(component))
                && (steps.isEmpty() || steps.contains(line.step()))
                && line.level().compareTo(minLevel) >= 0
                && (step.isEmpty() || line.step().equals(step))
                && (needle.isEmpty()
                        || line.text().toLowerCase(Locale.ROOT).contains(needle)
                        || line.step().contains(needle));
    }
}
