// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.state.RunEvent;

/** A run that writes no journal, such as a dry run. */
record UnjournaledRun(RunHandle run) implements ActiveRun {
    @Override
    public void cancel(RunEvent.CancelMode cancelMode) {
        run.cancel(cancelMode);
    }

    @Override
    public RunEvent.Outcome await() throws InterruptedException {
        return run.await();
    }
}
