// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.List;

/**
 * The steps of one component in one lane, shown as one box.
 *
 * @param index the zero-based position in {@link GraphModel#groups}, which is in topological order
 * @param component the name in the text key {@code component.*}
 * @param lane a node name or {@link GraphModel#CLUSTER_LANE}
 * @param part starts at 1, and is higher if other groups separate two parts of a component in the same lane
 * @param firstStepKey the first step's name in the text key {@code step.*}
 * @param steps the ordinals in the plan, ascending and never empty
 */
public record StepGroup(int index, String component, String lane, int part, String firstStepKey, List<Integer> steps) {
    public StepGroup {
        steps = List.copyOf(steps);
    }
}
