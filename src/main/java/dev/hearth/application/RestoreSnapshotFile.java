// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Step;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.Preflight;
import dev.hearth.provision.BootstrapPlanFactory;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.snapshot.FileRestorePlanFactory;
import dev.hearth.provision.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Restores a downloaded etcd snapshot onto machines that have no cluster. Volume data is not restored. */
public final class RestoreSnapshotFile {
    private final ClusterScopedAdapters ports;
    private final PlanFileStore planFiles;
    private final Supplier<Preflight> preflight;

    /** @param preflight called only for a restore, so that the checks' libraries do not delay the first window */
    public RestoreSnapshotFile(ClusterScopedAdapters ports, PlanFileStore planFiles, Supplier<Preflight> preflight) {
        this.preflight = preflight;
        this.ports = ports;
        this.planFiles = planFiles;
    }

    /** Returns the plan that the cluster had when the snapshot was downloaded, if the file contains one. */
    public Optional<PlanFileStore.ReadResult> readPlan(Path path, SecretRef passphrase)
            throws ProblemException, InterruptedException {
        Optional<String> plan = ports.snapshotFile(path, passphrase).read().plan();
        return plan.isPresent() ? Optional.of(planFiles.parse(plan.get(), path.toString())) : Optional.empty();
    }

    /** Returns the reason why the plan rules out a restore, if any. */
    public Optional<Problem> findBlocker(ClusterSpec spec) {
        return OperationPreconditions.checkClusterWideChange(spec);
    }

    /** Plans the restore and checks the machines. The file comes first, because a wrong passphrase fails quickly. */
    public CheckedPlan planAndCheck(ClusterSpec spec, Path path, SecretRef passphrase)
            throws ProblemException, InterruptedException {
        PreparedPlan prepared = plan(spec, path, passphrase);
        return PreconditionGuard.afterPreflight(preflight.get(), spec, () -> prepared);
    }

    /**
     * Verifies the file and plans the restore without checking the machines, as for a dry run. On a new computer, this
     * also pins the cluster's versions.
     */
    public PreparedPlan plan(ClusterSpec spec, Path path, SecretRef passphrase)
            throws ProblemException, InterruptedException {
        PreconditionGuard.requireNone(findBlocker(spec));
        SnapshotFile file = ports.snapshotFile(path, passphrase);
        SnapshotFile.Contents snapshot = file.read();
        if (!snapshot.cluster().equals(spec.name())) {
            throw Problem.blocking(
                            ProblemCode.SNAPSHOT_FILE_OF_OTHER_CLUSTER,
                            Map.of("path", path.toString(), "found", snapshot.cluster(), "name", spec.name()))
                    .asException();
        }
        snapshot.pinReleasesIfAbsent(ports.recoveryStorage(spec).folder());
        // The pinned k3s is newer than the snapshot's if the file predates an upgrade, or if the cluster was at an
        // intermediate minor version.
        Releases pinned = ports.releases(spec);
        Releases releases = pinned.withK3s(pinned.k3s().compatibleWith(snapshot.k3sVersion()));
        if (!K3sVersion.isSameMinor(snapshot.k3sVersion(), releases.k3s().version())) {
            throw Problem.blocking(ProblemCode.SNAPSHOT_FILE_OTHER_MINOR)
                    .withArg("path", path)
                    .withArg("found", snapshot.k3sVersion())
                    .withArg("required", releases.k3s().version())
                    .withArg("folder", ports.recoveryStorage(spec).folder())
                    .asException();
        }
        StepPorts stepPorts = ports.forSteps(spec);
        List<Step> build =
                BootstrapPlanFactory.controlPlaneSteps(spec, releases, stepPorts, ports.offClusterServices(spec));
        return ports.prepareInstall(
                spec,
                releases,
                FileRestorePlanFactory.plan(spec, build, file, snapshot, stepPorts),
                OperationType.RESTORE_FILE);
    }
}
