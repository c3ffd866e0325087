// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.application.run.DryRunReport;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.Preflight;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides what must have passed before a cluster is built or updated: the recovery kit must open, and the preflight
 * checks must leave no unresolved finding.
 */
public final class CheckBuild {
    private final BuildCluster buildCluster;
    private final CheckRecoveryKit recoveryKit;
    private final Supplier<Preflight> preflight;

    /** @param preflight called only when the checks run, so that their libraries do not delay the first window */
    public CheckBuild(BuildCluster buildCluster, CheckRecoveryKit recoveryKit, Supplier<Preflight> preflight) {
        this.buildCluster = buildCluster;
        this.recoveryKit = recoveryKit;
        this.preflight = preflight;
    }

    /** Opens the recovery kit, runs the preflight checks and then plans the build. Read-only. */
    public CheckedPlan planAndCheck(ClusterSpec spec) throws ProblemException, InterruptedException {
        return PreconditionGuard.afterKitAndPreflight(recoveryKit, preflight, spec, () -> buildCluster.plan(spec));
    }

    /**
     * Opens the recovery kit and plans the build, for a caller that performs a dry run and then asks
     * {@link #needsPreflight}. A missing passphrase is tolerated, because the dry run reports it if a step needs it.
     */
    public CheckedPlan planForDryRun(ClusterSpec spec) throws ProblemException, InterruptedException {
        Optional<Problem> kitProblem =
                recoveryKit.findMissingPassphrase(spec).isPresent() ? Optional.empty() : recoveryKit.tryOpen(spec);
        return kitProblem.isPresent()
                ? new CheckedPlan.Refused(kitProblem.get())
                : new CheckedPlan.Ready(buildCluster.plan(spec));
    }

    /** Runs the preflight checks, and returns whether they leave no unresolved finding. Read-only. */
    public boolean passesPreflight(ClusterSpec spec) throws InterruptedException {
        return preflight.get().inspect(spec).unresolved(spec.decisions()).isEmpty();
    }

    /**
     * Returns whether the preflight checks must pass before the plan runs. A finished cluster with nothing to change
     * needs none. A build that resumes does, because its machines may have changed since it was interrupted.
     *
     * @param built whether a build of the cluster has finished on this computer
     */
    public static boolean needsPreflight(DryRunReport dryRun, boolean built) {
        return !built || !dryRun.isUpToDate();
    }
}
