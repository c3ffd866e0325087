// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.problem.ProblemException;

/** Exclusive lock that a run acquires before its first change. Dry runs do not need it. */
public interface WriteLock {
    /**
     * Returns once this run may make changes. It is called before every apply, on the step's thread, and may be called
     * concurrently.
     *
     * @throws ProblemException if another run holds the lock; the step then fails without having changed anything
     */
    void acquire() throws ProblemException, InterruptedException;

    /** Returns a lock that always succeeds, for targets that no other process can access. */
    static WriteLock noOp() {
        return () -> {};
    }
}
