// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand of {@code hearth}. Picocli fills in its options, and {@link CommandDispatcher} runs it. */
@Command(mixinStandardHelpOptions = true)
abstract sealed class Subcommand implements Callable<Integer>
        permits AddNodeCommand,
                AdoptCommand,
                ApplyCommand,
                DiagnosticsCommand,
                DnsCommand,
                ExampleAppCommand,
                ExportCommand,
                FailoverTestCommand,
                RecoveryKitCheckCommand,
                PlanCommand,
                PracticeCommand,
                RemoveNodeCommand,
                RestartNodeCommand,
                RepairCommand,
                ReplicasCommand,
                SealCommand,
                SnapshotDownloadCommand,
                SnapshotListCommand,
                SnapshotRestoreCommand,
                SnapshotTakeCommand,
                StatusCommand,
                UninstallCommand,
                UpgradeCommand {
    static final String DRY_RUN = "--dry-run";
    static final String DRY_RUN_HELP = "Show the changes without making them. Exits with 2 if there are any.";

    @Spec
    CommandSpec commandSpec = CommandSpec.create();

    @Override
    public Integer call() {
        return root().execute(this);
    }

    HearthCommand root() {
        return (HearthCommand) commandSpec.root().userObject();
    }

    /**
     * Returns the exit code for a command that could not run. It varies because 1 is a regular result of
     * {@code status}.
     */
    int failureExitCode() {
        return commandSpec.exitCodeOnExecutionException();
    }
}
