// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

/**
 * A dependency of a step, which must not start before the other step is ready.
 *
 * @param reasonKey the text key under {@code edge.*} that explains the dependency to the user
 */
public record Edge(StepId dependency, Strength strength, String reasonKey) {
    /** How strictly the dependency is needed. */
    public enum Strength {
        /**
         * The other step must succeed first. Otherwise this step's calls would be rejected or leave the cluster in an
         * unrecoverable state.
         */
        HARD,
        /**
         * A recommended order. The cluster would reach the same state without it, but following the order makes a
         * failure show up in the step that caused it.
         */
        GUIDANCE,
        /**
         * Ordering only: the other step must have ended, successfully or not. A step whose probe finds that it does
         * need the other step's success calls {@link StepContext#requireSucceeded}.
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
