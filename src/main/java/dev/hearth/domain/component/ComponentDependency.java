// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.component;

/**
 * A component that must or should be installed before another one.
 *
 * @param reasonKey the full text key of the sentence that explains the dependency
 */
public record ComponentDependency(ComponentId component, Strength strength, String reasonKey) {
    /** What happens if the dependency is missing. */
    public enum Strength {
        /** The installation fails without the dependency. */
        HARD,
        /**
         * The component works or recovers by itself without the dependency. Installing the dependency first makes a
         * failure surface in the component that caused it.
         */
        RECOMMENDED
    }

    public static ComponentDependency hard(ComponentId component, String reasonKey) {
        return new ComponentDependency(component, Strength.HARD, reasonKey);
    }

    public static ComponentDependency recommended(ComponentId component, String reasonKey) {
        return new ComponentDependency(component, Strength.RECOMMENDED, reasonKey);
    }
}
