// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.Workbench;

/** A run that persists nothing. */
record TransientRun(RunHandle run) implements Workbench.ActiveRun {
    @Override
    public void cancel(RunEvent.CancelMode cancelMode) {
        run.cancel(cancelMode);
    }

    @Override
    public RunEvent.Outcome await() throws InterruptedException {
        return run.await();
    }
}
