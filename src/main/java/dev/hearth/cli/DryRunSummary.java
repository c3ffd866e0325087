// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.util.function.Consumer;

/** Records whether a dry run found anything to do, and how long it took. */
final class DryRunSummary implements Consumer<JournalEntry> {
    private boolean upToDate;
    private boolean hasPendingSteps;
    private boolean kitOfOtherCluster;
    private Duration duration = Duration.ZERO;

    @Override
    public void accept(JournalEntry entry) {
        switch (entry.event()) {
            case RunEvent.StepWouldAct ignored -> hasPendingSteps = true;
            case RunEvent.StepUnknown ignored -> hasPendingSteps = true;
            case RunEvent.StepFailed failed ->
                kitOfOtherCluster = kitOfOtherCluster || failed.problem().code() == ProblemCode.KIT_OF_OTHER_CLUSTER;
            case RunEvent.RunEnded ended -> {
                upToDate = !hasPendingSteps && ended.outcome() == RunEvent.Outcome.READY;
                duration = ended.duration();
            }
            default -> {
                // Other events do not indicate pending work.
            }
        }
    }

    /** Returns whether the dry run has ended, probed every step and found nothing to do. */
    boolean isUpToDate() {
        return upToDate;
    }

    /**
     * Returns whether the recovery kit belongs to another cluster. A real run would report that only after changing the
     * nodes.
     */
    boolean hasKitOfOtherCluster() {
        return kitOfOtherCluster;
    }

    Duration duration() {
        return duration;
    }
}
