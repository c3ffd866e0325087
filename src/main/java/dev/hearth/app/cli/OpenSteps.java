// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import java.time.Duration;
import java.util.function.Consumer;

/** Whether a look found anything that a run would have to do, and how long it took. */
final class OpenSteps implements Consumer<Entry> {
    private boolean none;
    private boolean any;
    private boolean foreign;
    private Duration took = Duration.ZERO;

    @Override
    public void accept(Entry entry) {
        switch (entry.event()) {
            case Event.StepWouldAct ignored -> any = true;
            case Event.StepUnknown ignored -> any = true;
            case Event.StepFailed failed ->
                foreign = foreign || failed.problem().code() == ProblemCode.KIT_OF_OTHER_CLUSTER;
            case Event.RunEnded ended -> {
                none = !any && ended.outcome() == Event.Outcome.READY;
                took = ended.took();
            }
            default -> {
                // nothing to do there
            }
        }
    }

    /** Only once it has ended, and everything could be looked at. */
    boolean none() {
        return none;
    }

    /** The recovery kit is another cluster's: a run would say so only once it had changed the machines. */
    boolean foreign() {
        return foreign;
    }

    Duration took() {
        return took;
    }
}
