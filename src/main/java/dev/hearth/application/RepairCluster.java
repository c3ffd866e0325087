// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.provision.BootstrapPlanFactory;
import dev.hearth.provision.context.OffClusterServices;
import dev.hearth.provision.context.StepPorts;

/** Corrects drift in an existing cluster and creates missing resources. Changes nothing if no cluster exists. */
public final class RepairCluster {
    private final ClusterScopedAdapters ports;

    public RepairCluster(ClusterScopedAdapters ports) {
        this.ports = ports;
    }

    public PreparedPlan plan(ClusterSpec spec) throws ProblemException, InterruptedException {
        return plan(spec, ports.offClusterServices(spec));
    }

    PreparedPlan plan(ClusterSpec spec, OffClusterServices services) throws ProblemException, InterruptedException {
        StepPorts stepPorts = ports.forVerifiedCluster(spec);
        Releases releases = ports.releases(spec);
        return ports.prepareInstall(
                spec,
                releases,
                BootstrapPlanFactory.repairPlan(spec, releases, stepPorts, services),
                OperationType.REPAIR);
    }
}
