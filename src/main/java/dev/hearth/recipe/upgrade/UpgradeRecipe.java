// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.upgrade;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.recipe.controlplane.ControlPlane;
import dev.hearth.recipe.shared.AccessStep;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * From one patch of k3s to a newer one: servers first, agents after them (Kubernetes's version skew policy;
 * docs/facts.md, k3s: ageing).
 */
public final class UpgradeRecipe {
    static final String COMPONENT = "upgrade";
    static final StepId VERSIONS = StepId.of("cluster/versions");

    private UpgradeRecipe() {}

    /** @param components whether more than k3s is to become newer: a repair brings that, behind the same snapshot */
    public static Plan plan(ClusterSpec spec, Releases.K3s k3s, boolean components, Ports ports) {
        List<NodeSpec> order =
                Stream.concat(spec.servers().stream(), spec.agents().stream()).toList();
        List<Step> steps = new ArrayList<>();
        order.forEach(node -> steps.addAll(ControlPlane.look(spec, node, ports)));
        steps.add(new AccessStep(spec, ports));
        steps.add(new VersionsStep(spec, k3s.version(), ports));
        steps.add(ControlPlane.download(spec, k3s, ports));
        steps.add(new SnapshotBeforeStep(spec, k3s.version(), components, ports));
        List<Edge> members = new ArrayList<>();
        StepId before = SnapshotBeforeStep.ID;
        for (NodeSpec node : order) {
            steps.add(new UpgradeStep(spec, node, k3s.version(), before, ports));
            before = upgrade(node);
            members.add(Edge.hard(before, "members"));
        }
        steps.add(ControlPlane.whole(spec, members, ports));
        return Plan.of(steps, true);
    }

    static StepId upgrade(NodeSpec node) {
        return StepIds.of(node, "upgrade");
    }
}
