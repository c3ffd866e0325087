// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.upgrade;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.provision.cluster.AccessClusterStep;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.k3s.ControlPlaneSteps;
import dev.hearth.provision.step.StepIds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the plan of a k3s patch upgrade: servers first, then agents (Kubernetes version skew policy; docs/facts.md,
 * k3s: upgrades).
 */
public final class UpgradePlanFactory {
    static final String COMPONENT = "upgrade";
    static final StepId VERSIONS = StepId.of("cluster/versions");

    private UpgradePlanFactory() {}

    /**
     * Returns the plan.
     *
     * @param upgradesComponents whether other components are to be upgraded too; a subsequent repair run upgrades them,
     *     and the snapshot that this plan takes covers that run as well
     */
    public static Plan plan(ClusterSpec spec, Releases.K3s k3s, boolean upgradesComponents, StepPorts ports) {
        List<NodeSpec> order =
                Stream.concat(spec.servers().stream(), spec.agents().stream()).toList();
        List<Step> steps = new ArrayList<>();
        order.forEach(node -> steps.addAll(ControlPlaneSteps.gatherFacts(spec, node, ports)));
        steps.add(new AccessClusterStep(spec, ports));
        steps.add(new CheckUpgradePathStep(spec, k3s.version(), ports));
        steps.add(ControlPlaneSteps.downloadK3s(spec, k3s, ports));
        steps.add(new TakePreUpgradeSnapshotStep(spec, k3s.version(), upgradesComponents, ports));
        List<Edge> members = new ArrayList<>();
        StepId previousStep = TakePreUpgradeSnapshotStep.ID;
        for (NodeSpec node : order) {
            steps.add(new UpgradeNodeStep(spec, node, k3s.version(), previousStep, ports));
            previousStep = upgradeStepId(node);
            members.add(Edge.hard(previousStep, "members"));
        }
        steps.add(ControlPlaneSteps.verify(spec, members, ports));
        return Plan.of(steps, true);
    }

    static StepId upgradeStepId(NodeSpec node) {
        return StepIds.of(node, "upgrade");
    }
}
