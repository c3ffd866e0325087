// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.run.ActiveRun;
import dev.hearth.engine.state.RunEvent;

/** Cancels a run on Ctrl-C and waits for it to end. The next run probes how far it got. */
final class CancelOnShutdown {
    private final ActiveRun running;
    private final Thread hook;

    CancelOnShutdown(ActiveRun running) {
        this.running = running;
        this.hook = Thread.ofPlatform().name("stop").unstarted(this::cancelAndWait);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void cancelAndWait() {
        running.cancel(RunEvent.CancelMode.NOW);
        try {
            running.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the shutdown hook after the run has ended. */
    void unregister() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The user pressed Ctrl-C and the hook is running, so the JVM is already shutting down.
            return;
        }
    }
}
