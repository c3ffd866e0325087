// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.engine.state.RunEvent;

/** A run in progress. */
public interface ActiveRun {
    void cancel(RunEvent.CancelMode mode);

    /** Waits for the run to finish. */
    RunEvent.Outcome await() throws InterruptedException;
}
