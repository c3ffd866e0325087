// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/**
 * Controls whether a step waits only for the steps that it requires, or also for those that are recommended to run
 * before it.
 */
public enum StepOrder {
    /** A step waits for both its required and its recommended dependencies. This is the default. */
    KEEP,
    /**
     * A step waits only for its required dependencies. This is faster, but a failure may surface in a different step
     * than the one that caused it.
     */
    OVERLAP
}
