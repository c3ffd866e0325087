// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.List;

/**
 * The steps of one component in one lane, shown as one box.
 *
 * @param index the zero-based position in {@link GraphModel#groups}, which is in topological order
 * @param component the name in the text key {@code component.*}
 * @param lane a node name or {@link GraphModel#CLUSTER_LANE}
 * @param part the number of this group among the groups of the same component and lane, starting at 1; a component is
 *     split if other groups must run in between its steps
 * @param firstStepKey the first step's name in the text key {@code step.*}
 * @param steps the indexes of the steps in the plan, ascending and never empty
 */
public record StepGroup(int index, String component, String lane, int part, String firstStepKey, List<Integer> steps) {
    public StepGroup {
        steps = List.copyOf(steps);
    }
}
