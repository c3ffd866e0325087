// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Arranges the vertical line segments in the gap after one column. The lines of each source get their own track (a
 * horizontal position in the gap), so that lines from different sources do not overlap.
 */
final class VerticalTrackAllocator {
    /** Identifies the lines with the same source and kind, which share one vertical segment, called a trunk. */
    record Net(int source, GraphLayout.LineKind kind) {}

    /** The vertical extent of a trunk, and the heights at which lines join it from the left and from the right. */
    private static final class Trunk {
        double top = Double.MAX_VALUE;
        double bottom = -Double.MAX_VALUE;
        final Set<Double> left = new TreeSet<>();
        final Set<Double> right = new TreeSet<>();

        boolean overlaps(Trunk other) {
            return top <= other.bottom && other.top <= bottom;
        }

        /**
         * Returns whether this trunk must lie to the left of the other one. That is the case if a line joins this trunk
         * from the left at the same height as a line joins the other from the right.
         */
        boolean precedes(Trunk other) {
            return left.stream().anyMatch(other.right::contains);
        }
    }

    private final Map<Net, Trunk> trunks = new java.util.LinkedHashMap<>();
    private final Map<Net, Integer> tracks = new HashMap<>();

    /** A side of the gap, and the height at which a line crosses that side. */
    record End(boolean left, double y) {}

    /** Adds a line that enters at one end and leaves at the other. */
    void add(Net net, End from, End to) {
        Trunk trunk = trunks.computeIfAbsent(net, key -> new Trunk());
        for (End end : List.of(from, to)) {
            trunk.top = Math.min(trunk.top, end.y());
            trunk.bottom = Math.max(trunk.bottom, end.y());
            (end.left() ? trunk.left : trunk.right).add(end.y());
        }
    }

    /** Assigns tracks from left to right and returns their number. */
    int assignTracks() {
        List<Net> unassigned = new ArrayList<>(trunks.keySet());
        Map<Net, Integer> assigned = new HashMap<>();
        while (!unassigned.isEmpty()) {
            Net next = unassigned.stream()
                    .filter(net -> unassigned.stream()
                            .noneMatch(other ->
                                    !other.equals(net) && trunkOf(other).precedes(trunkOf(net))))
                    .findFirst()
                    .orElse(unassigned.getFirst());
            unassigned.remove(next);
            int track = assigned.entrySet().stream()
                    .filter(entry -> trunkOf(entry.getKey()).precedes(trunkOf(next)))
                    .mapToInt(entry -> entry.getValue() + 1)
                    .max()
                    .orElse(0);
            while (isTrackTaken(assigned, next, track)) {
                track++;
            }
            assigned.put(next, track);
        }
        tracks.putAll(assigned);
        return assigned.values().stream().mapToInt(track -> track + 1).max().orElse(0);
    }

    private boolean isTrackTaken(Map<Net, Integer> assigned, Net next, int track) {
        return assigned.entrySet().stream()
                .anyMatch(entry ->
                        entry.getValue() == track && trunkOf(entry.getKey()).overlaps(trunkOf(next)));
    }

    private Trunk trunkOf(Net net) {
        return Objects.requireNonNull(trunks.get(net));
    }

    int track(Net net) {
        return Objects.requireNonNull(tracks.get(net));
    }
}
