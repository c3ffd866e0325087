// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.JournalEntry;
import java.util.List;

/**
 * The persistent log of the events of all runs. It is only a history: the current state of a cluster is always
 * determined by probing, never from the journal.
 */
public interface Journal {
    /**
     * Appends entries in order. When this method returns they survive a power failure, except for progress entries
     * (probing, progress, verifying), which are only guaranteed to survive a process exit.
     *
     * @throws ProblemException if the entries cannot be stored; nothing more is appended after that
     */
    void append(List<JournalEntry> entries) throws ProblemException;

    /** Returns all entries, including those of earlier runs. Each run begins with a RunStarted event. */
    List<JournalEntry> read() throws ProblemException;
}
