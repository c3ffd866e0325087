// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import java.util.List;
import java.util.Optional;

/**
 * What a step observed when it found its target in the desired state.
 *
 * @param message the observation for people
 * @param facts the parts of it that other code needs
 */
public record Evidence(Message message, List<StepFact> facts) {
    /** The evidence of a step that has not finished. */
    public static final Evidence NONE = of(Message.EMPTY);

    public Evidence {
        facts = List.copyOf(facts);
    }

    public static Evidence of(Message message, StepFact... facts) {
        return new Evidence(message, List.of(facts));
    }

    /** Returns the first fact of a type. */
    public <T extends StepFact> Optional<T> find(Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
