// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/** Controls whether recommended edges delay steps as hard edges do. */
public enum StepOrder {
    /** All edges are enforced. This is the default. */
    KEEP,
    /** Only hard edges are enforced. This is faster, but a symptom may appear far from its cause. */
    OVERLAP
}
