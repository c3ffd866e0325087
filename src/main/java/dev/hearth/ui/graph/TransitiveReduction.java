// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Removes links that are implied by others. In a parallel run, where recommended edges are not enforced, a hard link is
 * removed only if hard links imply it.
 */
final class TransitiveReduction {
    private TransitiveReduction() {}

    /**
     * Returns the reduced links.
     *
     * @param links links from lower to higher indexes
     * @param recommendedEnforced whether recommended edges delay steps as hard edges do
     */
    static List<GroupLink> of(List<GroupLink> links, boolean recommendedEnforced) {
        int size = links.stream().mapToInt(GroupLink::to).max().orElse(-1) + 1;
        BitSet[] all = descendants(links, size);
        BitSet[] hard = descendants(links.stream().filter(GroupLink::isHard).toList(), size);
        List<GroupLink> kept = new ArrayList<>();
        for (GroupLink link : links) {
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

    private static BitSet[] descendants(List<GroupLink> links, int size) {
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
