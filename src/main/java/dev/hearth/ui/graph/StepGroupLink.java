// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Edge;
import java.util.List;

/**
 * A dependency between two groups of steps.
 *
 * @param from the index of the group that is depended on
 * @param to the index of the dependent group
 * @param strength hard (required rather than recommended) if any dependency between their steps is hard
 * @param reasons why the dependency exists, as distinct text keys under {@code edge.*}
 */
public record StepGroupLink(int from, int to, Edge.Strength strength, List<String> reasons) {
    public StepGroupLink {
        reasons = List.copyOf(reasons);
    }

    public boolean isHard() {
        return strength == Edge.Strength.HARD;
    }
}
