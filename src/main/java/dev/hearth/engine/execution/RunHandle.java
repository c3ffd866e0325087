// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.execution;

import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;

/** A handle to a run in progress. */
public interface RunHandle {
    /** Requests cancellation and returns immediately. NOW overrides an earlier FINISH_STEPS, but not the reverse. */
    void cancel(RunEvent.CancelMode cancelMode);

    /** Waits for the run to end. No listener is called after this method returns. */
    RunEvent.Outcome await() throws InterruptedException;

    RunState state();
}
