// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.engine.state.RunState;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Estimates how long a run will still take, from the expected durations on its critical path. */
final class RemainingTime {
    private RemainingTime() {}

    /** Returns the estimate, or empty if the run has ended or a step has failed or is stalled. */
    static Optional<Duration> estimate(RunState run, Instant now) {
        boolean stalled = IntStream.of(run.running())
                .anyMatch(ordinal -> run.step(ordinal).currentSuspectedCause().isPresent());
        if (run.outcome().isPresent() || run.count(StepStatus.FAILED) > 0 || stalled) {
            return Optional.empty();
        }
        return Optional.of(run.plan().criticalPathDuration(ordinal -> {
            StepState step = run.step(ordinal);
            Duration left = run.plan()
                    .info(ordinal)
                    .expectedDuration()
                    .minus(Duration.between(step.startedAt().orElse(now), now));
            return step.status().isTerminal() || left.isNegative() ? Duration.ZERO : left;
        }));
    }

    static String format(Duration remaining, Texts texts) {
        return remaining.toSeconds() < 60
                ? texts.get("run.remaining.short")
                : texts.get(
                        "run.remaining", Map.of("minutes", String.valueOf(Math.round(remaining.toSeconds() / 60.0))));
    }
}
