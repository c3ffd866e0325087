// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.snapshot.SnapshotPlanFactory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Lists, takes and restores etcd snapshots. */
public class ManageSnapshots {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ClusterScopedAdapters ports;

    public ManageSnapshots(ClusterScopedAdapters ports) {
        this.ports = ports;
    }

    /** Lists the snapshots on all servers. Read-only. */
    public EtcdSnapshotListing list(ClusterSpec spec) throws ProblemException, InterruptedException {
        return SnapshotPlanFactory.list(spec, ports.forSteps(spec));
    }

    /** Plans a snapshot on a running server. */
    public PreparedPlan planSnapshot(ClusterSpec spec) throws ProblemException, InterruptedException {
        StepPorts stepPorts = ports.forVerifiedCluster(spec);
        String name = nameAt(ports.now());
        return ports.prepareMaintenance(
                spec, SnapshotPlanFactory.takePlan(spec, name, stepPorts), OperationType.SNAPSHOT);
    }

    static String nameAt(Instant time) {
        return EtcdSnapshot.HEARTH_PREFIX + TIMESTAMP.format(time);
    }

    /** Returns the reason why the plan rules out a restore, if any. */
    public Optional<Problem> findRestoreBlocker(ClusterSpec spec) {
        return OperationPreconditions.checkClusterWideChange(spec);
    }

    /**
     * Plans a restore. All servers are stopped, and changes made after the snapshot are lost.
     *
     * @param snapshot the snapshot name, as returned by {@link #list}
     */
    public PreparedPlan planRestore(ClusterSpec spec, String snapshot) throws ProblemException, InterruptedException {
        StepPorts stepPorts = ports.forVerifiedCluster(spec);
        PreconditionGuard.requireNone(findRestoreBlocker(spec));
        return ports.prepareMaintenance(
                spec, SnapshotPlanFactory.restorePlan(spec, snapshot, stepPorts), OperationType.RESTORE);
    }
}
