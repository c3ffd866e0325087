// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepInfo;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Groups steps so that the groups have no cyclic dependencies. A step joins the latest group of its component and lane,
 * unless that would create a cycle, in which case it starts a new group.
 */
final class StepGrouper {
    private record Key(String component, String lane) {}

    private final Plan plan;
    private final List<List<Integer>> members = new ArrayList<>();
    private final List<Key> keys = new ArrayList<>();
    private final List<Integer> parts = new ArrayList<>();
    /** The transitive dependencies of each group. */
    private final List<BitSet> ancestors = new ArrayList<>();

    private final Map<Key, Integer> latest = new HashMap<>();
    private final int[] groupOf;

    private StepGrouper(Plan plan) {
        this.plan = plan;
        this.groupOf = new int[plan.size()];
    }

    static StepGrouper of(Plan plan) {
        StepGrouper grouper = new StepGrouper(plan);
        for (int step = 0; step < plan.size(); step++) {
            grouper.add(step);
        }
        return grouper.sorted();
    }

    private void add(int step) {
        StepInfo info = plan.info(step);
        Key key = new Key(info.component(), GraphModel.lane(info));
        BitSet dependencies = new BitSet();
        for (Edge edge : info.edges()) {
            dependencies.set(groupOf[plan.ordinal(edge.dependency()).orElseThrow()]);
        }
        Integer last = latest.get(key);
        int group = last == null || wouldCreateCycle(last, dependencies) ? newGroup(key) : last;
        dependencies.clear(group);
        members.get(group).add(step);
        groupOf[step] = group;
        addDependencies(group, dependencies);
    }

    private boolean wouldCreateCycle(int group, BitSet dependencies) {
        return dependencies.stream()
                .anyMatch(other -> other != group && ancestors.get(other).get(group));
    }

    private int newGroup(Key key) {
        Integer last = latest.put(key, members.size());
        members.add(new ArrayList<>());
        keys.add(key);
        parts.add(last == null ? 1 : parts.get(last) + 1);
        ancestors.add(new BitSet());
        return members.size() - 1;
    }

    /** Adds dependencies to a group and to all groups that depend on it. */
    private void addDependencies(int group, BitSet dependencies) {
        BitSet added = (BitSet) dependencies.clone();
        dependencies.stream().forEach(other -> added.or(ancestors.get(other)));
        ancestors.get(group).or(added);
        for (BitSet otherAncestors : ancestors) {
            if (otherAncestors.get(group)) {
                otherAncestors.or(added);
            }
        }
    }

    /** Returns a copy with the groups renumbered in topological order. */
    private StepGrouper sorted() {
        List<Integer> order = new ArrayList<>();
        BitSet placed = new BitSet();
        while (order.size() < members.size()) {
            for (int i = 0; i < members.size(); i++) {
                BitSet unplaced = (BitSet) ancestors.get(i).clone();
                unplaced.andNot(placed);
                if (!placed.get(i) && unplaced.isEmpty()) {
                    placed.set(i);
                    order.add(i);
                }
            }
        }
        StepGrouper sorted = new StepGrouper(plan);
        for (int oldIndex : order) {
            int newIndex = sorted.members.size();
            sorted.members.add(members.get(oldIndex));
            sorted.keys.add(keys.get(oldIndex));
            sorted.parts.add(parts.get(oldIndex));
            members.get(oldIndex).forEach(step -> sorted.groupOf[step] = newIndex);
        }
        return sorted;
    }

    List<StepGroup> groups() {
        List<StepGroup> groups = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            groups.add(new StepGroup(
                    i, keys.get(i).component(), keys.get(i).lane(), parts.get(i), firstStepKey(i), members.get(i)));
        }
        return groups;
    }

    private String firstStepKey(int group) {
        String first = plan.info(members.get(group).getFirst()).id().value();
        return first.substring(first.lastIndexOf('/') + 1);
    }

    /**
     * Returns one link for each pair of groups with an edge between their steps, sorted by target and then by source.
     */
    List<StepGroupLink> links() {
        record Pair(int to, int from) {}

        Map<Pair, List<Edge>> between =
                new TreeMap<>(java.util.Comparator.comparingInt(Pair::to).thenComparingInt(Pair::from));
        for (int step = 0; step < plan.size(); step++) {
            for (Edge edge : plan.info(step).edges()) {
                int from = groupOf[plan.ordinal(edge.dependency()).orElseThrow()];
                if (from != groupOf[step]) {
                    between.computeIfAbsent(new Pair(groupOf[step], from), pair -> new ArrayList<>())
                            .add(edge);
                }
            }
        }
        List<StepGroupLink> links = new ArrayList<>();
        between.forEach((pair, edges) -> {
            Set<String> reasons = new LinkedHashSet<>();
            edges.forEach(edge -> reasons.add(edge.reasonKey()));
            boolean hard = edges.stream().anyMatch(edge -> edge.strength() == Edge.Strength.HARD);
            links.add(new StepGroupLink(
                    pair.from(), pair.to(), hard ? Edge.Strength.HARD : Edge.Strength.GUIDANCE, List.copyOf(reasons)));
        });
        return links;
    }
}
