// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.application.ManageSnapshots;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearth snapshot restore}: restores an etcd snapshot. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description =
                "Restore the cluster from an etcd snapshot. All later changes are lost. If the restore is interrupted, run the same command again to resume.")
final class SnapshotRestoreCommand extends Subcommand {
    @Mixin
    PlanOptions input = new PlanOptions();

    @Mixin
    ChangeOptions changes = new ChangeOptions();

    @Parameters(index = "1", paramLabel = "NAME", description = "The snapshot, as shown by 'hearth snapshot list'.")
    String name = "";

    @Option(names = "--confirm", paramLabel = "CLUSTER", description = "Confirm by repeating the name of the cluster.")
    @Nullable
    String confirm;

    @Option(names = Subcommand.DRY_RUN, description = Subcommand.DRY_RUN_HELP)
    boolean dryRun;

    int run(PlanLoader plans, PlanRunner runner, Terminal terminal, ManageSnapshots snapshots)
            throws ProblemException, InterruptedException, CommandAbortedException {
        ClusterSpec spec = plans.load(input, PlanLoader.RequiredSecrets.NODES);
        runner.configure(changes, spec);
        new CommandPreconditions(terminal).requireConfirmation(confirm, spec.name(), dryRun);
        return runner.runMaintenance(snapshots.planRestore(spec, name), dryRun);
    }
}
