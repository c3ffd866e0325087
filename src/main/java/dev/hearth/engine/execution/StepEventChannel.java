// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import java.util.Optional;

/**
 * The connection from a running step's thread to the {@link RunCoordinator}, the thread that owns the run's state. The
 * step uses it to send events, obtain permission to apply, and query the outcome of its dependencies.
 */
interface StepEventChannel {
    void send(RunEvent.StepEvent event);

    /**
     * Acquires the write lock and waits until the event is in the journal. Returns false if the step must not be
     * applied.
     *
     * @throws ProblemException if another run holds the write lock
     */
    boolean awaitApplyPermit(RunEvent.StepActing event) throws ProblemException, InterruptedException;

    /** In a dry run, returns the nearest direct or transitive dependency of this step that would make a change. */
    Optional<StepId> findPendingDependency();

    /** If the given dependency did not succeed, returns the step whose failure is the root cause. */
    Optional<StepId> findRootFailure(StepId dependency);

    void log(LocalizableMessage line);
}
