// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.state.RunEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells a new suspected cause from one that a waiting step repeats with every poll. */
final class StallTracker {
    private final Set<List<Object>> reported = new HashSet<>();

    /** Returns the suspected cause if the step has not had it before. Arguments such as a restart count may vary. */
    Optional<Problem> findNewCause(RunEvent.StepVerifying poll) {
        Problem cause = poll.suspectedCause();
        return cause != null
                        && reported.add(
                                List.of(poll.step(), cause.code(), cause.args().getOrDefault("code", "")))
                ? Optional.of(cause)
                : Optional.empty();
    }
}
