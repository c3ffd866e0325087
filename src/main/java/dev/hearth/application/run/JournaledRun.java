// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.state.RunEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run that closes its journal and releases its lock when it ends, whether or not a caller is waiting. */
final class JournaledRun implements ActiveRun {
    private static final Logger LOG = LoggerFactory.getLogger(JournaledRun.class);

    private final RunHandle run;
    private final Thread finisher;

    JournaledRun(RunHandle run, JournalStore.OpenJournal journal, NodeAccess.Lease lease) {
        this.run = run;
        this.finisher = Thread.ofVirtual().name("end of run").start(() -> finish(run, journal, lease));
    }

    @Override
    public void cancel(RunEvent.CancelMode cancelMode) {
        run.cancel(cancelMode);
    }

    @Override
    public RunEvent.Outcome await() throws InterruptedException {
        RunEvent.Outcome outcome = run.await();
        finisher.join();
        return outcome;
    }

    private static void finish(RunHandle run, JournalStore.OpenJournal journal, NodeAccess.Lease lease) {
        // Close the journal first: no other run can start while it is open, and releasing the lock on an unreachable
        // server is slow.
        try (lease;
                journal) {
            var _ = run.await();
        } catch (ProblemException e) {
            LOG.warn("Cannot close the journal: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
