// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Hearth command that runs in the background while a test injects faults. */
record RunningCommand(Process process, Path log) {
    private static final Pattern STEP_ACTING = Pattern.compile("\"event\":\"step-acting\",\"step\":\"([^\"]*)\"");

    /**
     * Waits until a step starts to apply its changes.
     *
     * @param idPrefix the start of the step's ID; empty for any step
     * @return false if the command exited first
     */
    boolean awaitStep(String idPrefix) {
        Lab.await("step " + idPrefix + " to start", () -> !process.isAlive() || hasStarted(idPrefix));
        return hasStarted(idPrefix);
    }

    private boolean hasStarted(String idPrefix) {
        return startedSteps().anyMatch(step -> step.startsWith(idPrefix));
    }

    String lastStartedStep() {
        return startedSteps().reduce("none", (earlier, later) -> later);
    }

    /**
     * Returns the IDs of the steps that have started. The log is not parsed as JSON, because its last line may be
     * incomplete.
     */
    private Stream<String> startedSteps() {
        return STEP_ACTING.matcher(output()).results().map(match -> match.group(1));
    }

    boolean exitsWithin(long millis) throws InterruptedException {
        return process.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /** Sends SIGKILL and waits for the process to exit. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    CommandResult awaitExit() {
        return CommandResult.await(process, log);
    }

    String output() {
        return Lab.read(log);
    }
}
