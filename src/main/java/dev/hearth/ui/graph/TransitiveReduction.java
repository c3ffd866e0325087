// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Removes links that are implied by others. A parallel run enforces only hard (required) dependencies and not
 * recommended ones, so there a hard link is removed only if other hard links imply it.
 */
final class TransitiveReduction {
    private TransitiveReduction() {}

    /**
     * Returns the reduced links.
     *
     * @param links links from lower to higher indexes
     * @param recommendedEnforced whether recommended edges delay steps as hard edges do
     */
    static List<StepGroupLink> of(List<StepGroupLink> links, boolean recommendedEnforced) {
        int size = links.stream().mapToInt(StepGroupLink::to).max().orElse(-1) + 1;
        BitSet[] all = descendants(links, size);
        BitSet[] hard = descendants(links.stream().filter(StepGroupLink::isHard).toList(), size);
        List<StepGroupLink> kept = new ArrayList<>();
        for (StepGroupLink link : links) {
            boolean strict = link.isHard() && !recommendedEnforced;
            BitSet[] reach = strict ? hard : all;
            boolean implied = links.stream()
                    .anyMatch(first -> first.from() == link.from()
                            && first.to() != link.to()
                            && (first.isHard() || !strict)
                            && reach[first.to()].get(link.to()));
            if (!implied) {
                kept.add(link);
            }
        }
        return kept;
    }

    private static BitSet[] descendants(List<StepGroupLink> links, int size) {
        BitSet[] reach = new BitSet[size];
        for (int i = size - 1; i >= 0; i--) {
            int from = i;
            BitSet reachable = new BitSet();
            links.stream().filter(link -> link.from() == from).forEach(link -> {
                reachable.set(link.to());
                reachable.or(reach[link.to()]);
            });
            reach[i] = reachable;
        }
        return reach;
    }
}
