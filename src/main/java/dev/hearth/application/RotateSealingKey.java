// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.provision.context.OffClusterServices;
import java.util.Optional;

/** Repairs a cluster, adds a new Sealed Secrets key and writes that key to the recovery kit. */
public final class RotateSealingKey {
    private final ClusterScopedAdapters ports;

    public RotateSealingKey(ClusterScopedAdapters ports) {
        this.ports = ports;
    }

    /** Returns the reason why the plan rules out a rotation, if any. */
    public Optional<Problem> findBlocker(ClusterSpec spec) {
        return OperationPreconditions.checkSealingKeyRotation(spec);
    }

    public PreparedPlan plan(ClusterSpec spec) throws ProblemException, InterruptedException {
        PreconditionGuard.requireNone(findBlocker(spec));
        OffClusterServices services = ports.offClusterServices(spec);
        return new RepairCluster(ports)
                .plan(
                        spec,
                        new OffClusterServices(
                                services.dnsTests(),
                                services.git(),
                                services.recoveryStorage().withNewKey()))
                .withOperation(OperationType.SEALING_KEY);
    }
}
