// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

/**
 * A dependency of a step, which must not start before the other step is ready.
 *
 * @param reasonKey the text key under {@code edge.*} that explains the dependency to the user
 */
public record Edge(StepId dependency, Strength strength, String reasonKey) {
    /** What would happen without the edge. */
    public enum Strength {
        /** The next call would be rejected or end in an unrecoverable state. */
        HARD,
        /** The cluster would recover by itself, but the recommended order keeps each symptom close to its cause. */
        GUIDANCE,
        /**
         * Ordering only: the other step must have ended, successfully or not. A step that needs it to succeed after all
         * calls {@link StepContext#requireSucceeded}.
         */
        SETTLED
    }

    public static Edge hard(StepId dependency, String reasonKey) {
        return new Edge(dependency, Strength.HARD, reasonKey);
    }

    public static Edge recommended(StepId dependency, String reasonKey) {
        return new Edge(dependency, Strength.GUIDANCE, reasonKey);
    }

    public static Edge ordering(StepId dependency, String reasonKey) {
        return new Edge(dependency, Strength.SETTLED, reasonKey);
    }
}
