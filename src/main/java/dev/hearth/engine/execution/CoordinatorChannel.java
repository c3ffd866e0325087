// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.Message;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import java.util.Optional;

/** Sends events from a step's worker thread to the coordinator. */
interface CoordinatorChannel {
    void send(RunEvent.StepEvent event);

    /**
     * Acquires the write lock and waits until the event is in the journal. Returns false if the step must not be
     * applied.
     *
     * @throws ProblemException if another run holds the write lock
     */
    boolean awaitApplyPermit(RunEvent.StepActing event) throws ProblemException, InterruptedException;

    /** In a dry run, returns the nearest dependency that would make a change. */
    Optional<StepId> findPendingDependency();

    /** Returns the failed step that is the root cause if the dependency did not succeed. */
    Optional<StepId> findRootFailure(StepId dependency);

    void log(Message line);
}
