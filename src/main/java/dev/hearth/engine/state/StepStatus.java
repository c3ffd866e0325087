// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.state;

/** The lifecycle status of a step. */
public enum StepStatus {
    WAITING,
    PROBING,
    /** The target was already in the desired state. */
    SATISFIED,
    ACTING,
    VERIFYING,
    /** The step was applied and verified. */
    DONE,
    /** A dry run found that the step would be applied. Its dependents are probed as well. */
    NEEDED,
    FAILED,
    /** A dependency failed. */
    SKIPPED,
    CANCELLED;

    public boolean isReady() {
        return this == SATISFIED || this == DONE;
    }

    public boolean isTerminal() {
        return isReady() || this == NEEDED || this == FAILED || this == SKIPPED || this == CANCELLED;
    }

    public boolean isRunning() {
        return this == PROBING || this == ACTING || this == VERIFYING;
    }
}
