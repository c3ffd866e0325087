// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.Workbench;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run whose events are journaled in the cluster's folder. When the run ends, the date is recorded and the journal and
 * lock are closed, whether or not a caller is waiting.
 */
final class JournaledRun implements Workbench.ActiveRun {
    private static final Logger LOG = LoggerFactory.getLogger(JournaledRun.class);
    private final RunHandle run;
    private final Thread finisher;

    JournaledRun(RunHandle run, FileJournal journal, ClusterLock lock, SuccessHandler successHandler) {
        this.run = run;
        this.finisher = Thread.ofVirtual().name("end of run").start(() -> finish(run, journal, lock, successHandler));
    }

    /** Records the result of a successful run. */
    @FunctionalInterface
    interface SuccessHandler {
        void onSuccess(Instant endTime) throws ProblemException;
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

    private static void finish(RunHandle run, FileJournal journal, ClusterLock lock, SuccessHandler successHandler) {
        // Close the journal first: no other run can start while it is open, and releasing the lock on an unreachable
        // server is slow.
        try (lock;
                journal) {
            if (run.await() == RunEvent.Outcome.READY) {
                successHandler.onSuccess(Instant.now());
            }
        } catch (ProblemException e) {
            // The cluster itself is unaffected; only the date on the welcome page is missing.
            LOG.warn("the end of the run was not noted: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
