// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import picocli.CommandLine.Command;

/** {@code hearth snapshot}: groups the commands for etcd snapshots. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            SnapshotListCommand.class,
            SnapshotTakeCommand.class,
            SnapshotDownloadCommand.class,
            SnapshotRestoreCommand.class
        },
        description = "List, take, download and restore etcd snapshots.")
final class SnapshotCommand {}
