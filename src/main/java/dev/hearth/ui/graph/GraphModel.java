// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepInfo;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable view of a plan for the graph and the step list: lanes (one for the cluster and one per node), groups of
 * steps, and the non-redundant dependencies between the groups.
 */
public final class GraphModel {
    /** The lane of steps that work on the cluster or the workstation. It is always the first lane. */
    public static final String CLUSTER_LANE = "cluster";

    private final List<String> lanes;
    private final List<StepGroup> groups;
    private final List<StepGroupLink> links;
    private final int[] groupOf;

    private GraphModel(List<String> lanes, List<StepGroup> groups, List<StepGroupLink> links, int steps) {
        this.lanes = List.copyOf(lanes);
        this.groups = List.copyOf(groups);
        this.links = List.copyOf(links);
        this.groupOf = new int[steps];
        for (StepGroup group : groups) {
            group.steps().forEach(step -> groupOf[step] = group.index());
        }
    }

    public static GraphModel of(Plan plan) {
        Set<String> lanes = new LinkedHashSet<>();
        lanes.add(CLUSTER_LANE);
        for (int i = 0; i < plan.size(); i++) {
            lanes.add(lane(plan.info(i)));
        }
        StepGrouper grouping = StepGrouper.of(plan);
        boolean recommendedEnforced = plan.steps().stream()
                .flatMap(step -> step.info().edges().stream())
                .allMatch(plan::isEnforced);
        return new GraphModel(
                List.copyOf(lanes),
                grouping.groups(),
                TransitiveReduction.of(grouping.links(), recommendedEnforced),
                plan.size());
    }

    static String lane(StepInfo info) {
        return Optional.ofNullable(info.node()).orElse(CLUSTER_LANE);
    }

    /** Returns the cluster lane, followed by the nodes in plan order. */
    public List<String> lanes() {
        return lanes;
    }

    public List<StepGroup> groups() {
        return groups;
    }

    /** Returns the links sorted by target and then by source, without those implied by others. */
    public List<StepGroupLink> links() {
        return links;
    }

    /**
     * Returns the input for the layout.
     *
     * @param sizes the box sizes, in group order
     */
    GraphLayout.Input layoutInput(List<GraphLayout.Size> sizes) {
        return new GraphLayout.Input(
                lanes.size(),
                groups.stream()
                        .map(group -> new GraphLayout.Box(lanes.indexOf(group.lane()), sizes.get(group.index())))
                        .toList(),
                links.stream()
                        .map(link -> new GraphLayout.Line(link.from(), link.to(), kind(link)))
                        .toList());
    }

    /**
     * Returns the kind of line for a link. A link is sequential if it makes nodes do the same work one after another.
     */
    private GraphLayout.LineKind kind(StepGroupLink link) {
        StepGroup from = groups.get(link.from());
        StepGroup to = groups.get(link.to());
        boolean sequential = !link.isHard()
                && from.component().equals(to.component())
                && lanes.indexOf(from.lane()) > 0
                && lanes.indexOf(to.lane()) > lanes.indexOf(from.lane());
        return sequential
                ? GraphLayout.LineKind.SEQUENTIAL
                : link.isHard() ? GraphLayout.LineKind.HARD : GraphLayout.LineKind.RECOMMENDED;
    }

    public StepGroup groupOf(int ordinal) {
        return groups.get(groupOf[ordinal]);
    }

    /** Returns the indexes of all groups that this one depends on, directly or transitively. */
    public BitSet upstream(int group) {
        BitSet reached = new BitSet();
        for (StepGroupLink link : links.reversed()) {
            if (link.to() == group || reached.get(link.to())) {
                reached.set(link.from());
            }
        }
        return reached;
    }

    /** Returns the indexes of all groups that depend on this one, directly or transitively. */
    public BitSet downstream(int group) {
        BitSet reached = new BitSet();
        for (StepGroupLink link : links) {
            if (link.from() == group || reached.get(link.from())) {
                reached.set(link.to());
            }
        }
        return reached;
    }
}
