// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import java.util.List;
import java.util.Optional;

/**
 * What a step observed that shows that its target is in the desired state.
 *
 * @param message the observation as text for the user
 * @param facts the observed values that other code needs, in typed form
 */
public record StepObservation(LocalizableMessage message, List<StepFact> facts) {
    /** The evidence of a step that has not finished. */
    public static final StepObservation NONE = of(LocalizableMessage.EMPTY);

    public StepObservation {
        facts = List.copyOf(facts);
    }

    public static StepObservation of(LocalizableMessage message, StepFact... facts) {
        return new StepObservation(message, List.of(facts));
    }

    /** Returns the first fact of a type. */
    public <T extends StepFact> Optional<T> find(Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
