// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.Journal;
import dev.hearth.engine.state.JournalEntry;
import java.util.List;
import java.util.stream.Collectors;

/** Stores one journal for each cluster. */
public interface JournalStore {
    /**
     * Opens a cluster's journal for a run.
     *
     * @throws ProblemException JOURNAL_BUSY if another run has it open, or the reason why it cannot be written
     */
    OpenJournal open(String cluster) throws ProblemException;

    /** Returns the entries of a cluster's runs, oldest first, or an empty list if there are none. */
    List<JournalEntry> history(String cluster) throws ProblemException;

    /** Returns the journal as text, with one entry per line. */
    default String readText(String cluster) throws ProblemException {
        return history(cluster).stream().map(entry -> entry + "\n").collect(Collectors.joining());
    }

    /** A journal, with the action that closes it. */
    record OpenJournal(Journal journal, Closer closer) implements AutoCloseable {
        @Override
        public void close() throws ProblemException {
            closer.close();
        }
    }

    @FunctionalInterface
    interface Closer {
        void close() throws ProblemException;
    }
}
