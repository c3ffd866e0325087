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
        /** The installation fails. */
        HARD,
        /** The component works or recovers by itself, but the order keeps each symptom close to its cause. */
        RECOMMENDED
    }

    public static ComponentDependency hard(ComponentId component, String reasonKey) {
        return new ComponentDependency(component, Strength.HARD, reasonKey);
    }

    public static ComponentDependency recommended(ComponentId component, String reasonKey) {
        return new ComponentDependency(component, Strength.RECOMMENDED, reasonKey);
    }
}
