// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Edge;
import java.util.List;

/**
 * A dependency between two groups.
 *
 * @param from the index of the group that is depended on
 * @param to the index of the dependent group
 * @param strength hard if any edge between their steps is hard
 * @param reasons distinct text keys under {@code edge.*}
 */
public record GroupLink(int from, int to, Edge.Strength strength, List<String> reasons) {
    public GroupLink {
        reasons = List.copyOf(reasons);
    }

    public boolean isHard() {
        return strength == Edge.Strength.HARD;
    }
}
