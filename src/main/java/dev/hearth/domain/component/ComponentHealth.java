// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.component;

import dev.hearth.domain.message.Message;
import dev.hearth.domain.problem.Problem;
import java.util.List;

/**
 * The observed health of one component. It is never derived from another component's health, and it says nothing about
 * drift.
 *
 * @param version the running version; empty if it could not be read
 * @param keyFigure the one fact that best summarizes the component, such as its ready nodes; may be empty
 * @param problems the causes, each with its next action, most serious first; at least one if the component is degraded
 *     or down
 */
public record ComponentHealth(ComponentId id, State state, String version, Message keyFigure, List<Problem> problems) {
    public ComponentHealth {
        problems = List.copyOf(problems);
        if (state.isFaulty() && problems.isEmpty()) {
            throw new IllegalArgumentException(id + " is " + state + " without a cause");
        }
    }

    /** Returns the health of a component that could not be checked. */
    public static ComponentHealth unknown(ComponentId id) {
        return new ComponentHealth(id, State.UNKNOWN, "", Message.EMPTY, List.of());
    }

    /** Whether a component works. */
    public enum State {
        /** The component was checked and works. */
        HEALTHY,
        /** The component works in part, or with less redundancy than planned. */
        DEGRADED,
        /** The component does not do its job. */
        DOWN,
        /** The component could not be checked. */
        UNKNOWN;

        public boolean isFaulty() {
            return this == DEGRADED || this == DOWN;
        }
    }
}
