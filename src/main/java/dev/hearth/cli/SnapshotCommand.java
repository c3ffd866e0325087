// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code hearth snapshot}: lists, takes and restores etcd snapshots. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Lists, takes and restores snapshots of etcd.")
final class SnapshotCommand {
    @ParentCommand
    @Nullable
    HearthCommand hearth;

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "The snapshots on all servers, the newest first. Exit code 1: a server could not be looked at.")
    int list(@Mixin PlanOptions input) {
        return parent().runSnapshotCommand(input, commands -> run -> commands.listSnapshots(input.json));
    }

    @Command(name = "take", mixinStandardHelpOptions = true, description = "Takes a snapshot on a server that runs.")
    int take(@Mixin PlanOptions input, @Mixin ChangeOptions options) {
        return parent().runSnapshotCommand(input, commands -> options.applyTo(run -> commands.takeSnapshot()));
    }

    @Command(
            name = "restore",
            mixinStandardHelpOptions = true,
            description =
                    "Brings the whole cluster back to a snapshot. What came after it is lost. Cut short, the same command goes on.")
    int restore(
            @Mixin PlanOptions input,
            @Mixin ChangeOptions options,
            @Parameters(index = "1", paramLabel = "NAME", description = "as list shows it") String name,
            @Option(names = "--confirm", paramLabel = "CLUSTER", description = "the cluster's name") @Nullable
                    String confirm,
            @Option(names = HearthCommand.DRY_RUN, description = HearthCommand.DRY_RUN_HELP) boolean dryRun) {
        return parent().runSnapshotCommand(
                        input,
                        commands -> options.applyTo(
                                run -> commands.restore(name, new MaintenanceCommands.Confirmation(confirm, dryRun))));
    }

    private HearthCommand parent() {
        return Objects.requireNonNull(hearth);
    }
}
