// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells a new suspected cause from one that a waiting step repeats with every poll. */
final class StallTracker {
    private final Map<StepId, Set<List<Object>>> reported = new HashMap<>();

    /** Returns the suspected cause if the step has not had it before. Arguments such as a restart count may vary. */
    Optional<Problem> findNewCause(RunEvent.StepVerifying poll) {
        Problem cause = poll.suspectedCause();
        return cause != null
                        && reported.computeIfAbsent(poll.step(), step -> new HashSet<>())
                                .add(List.of(cause.code(), cause.args().getOrDefault("code", "")))
                ? Optional.of(cause)
                : Optional.empty();
    }

    /** Records that the step has made progress, so that its next stall is reported even if the cause is the same. */
    void onProgress(StepId step) {
        reported.remove(step);
    }
}
