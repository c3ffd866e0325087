// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.AvailableUpgrade;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Plan;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.upgrade.UpgradePlanFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Upgrades k3s to the planned patch release: an etcd snapshot first, then one node at a time. */
public class UpgradeCluster {
    private final ClusterScopedAdapters ports;

    public UpgradeCluster(ClusterScopedAdapters ports) {
        this.ports = ports;
    }

    /** Returns the reason why the plan rules out an upgrade, if any. */
    public Optional<Problem> findBlocker(ClusterSpec spec) {
        return OperationPreconditions.checkClusterWideChange(spec);
    }

    /** Returns the newer versions that this Hearth offers, by component. Empty if the cluster cannot be upgraded. */
    public SortedMap<String, String> findNewerVersions(ClusterSpec spec) throws ProblemException, InterruptedException {
        if (findBlocker(spec).isPresent()) {
            return new TreeMap<>();
        }
        Releases current = ports.releases(spec);
        return new AvailableUpgrade(current, ports.newestReleases(spec, current), spec.platform() != null)
                .upgradesFrom(runningK3sVersions(spec));
    }

    public PreparedPlan plan(ClusterSpec spec) throws ProblemException, InterruptedException {
        StepPorts stepPorts = ports.forVerifiedCluster(spec);
        PreconditionGuard.requireNone(findBlocker(spec));
        PreparedPlan empty =
                ports.prepareInstall(spec, ports.releases(spec), Plan.of(List.of(), true), OperationType.UPGRADE);
        AvailableUpgrade upgrade = empty.upgrade();
        return empty.withPlan(UpgradePlanFactory.plan(
                spec,
                upgrade.selectK3sTarget(runningK3sVersions(spec)),
                !upgrade.newerComponents().isEmpty(),
                stepPorts));
    }

    /** Returns the distinct k3s versions in the cluster, or an empty set if they cannot be read. */
    public Set<String> runningK3sVersions(ClusterSpec spec) throws InterruptedException {
        try {
            return ports.openApi(spec).nodes().stream()
                    .map(KubernetesNode::kubeletVersion)
                    .collect(Collectors.toSet());
        } catch (ProblemException e) {
            return Set.of();
        }
    }
}
