// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import picocli.CommandLine.Command;

/** {@code hearth kit}: groups the commands for recovery kits. */
@Command(
        name = "kit",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = RecoveryKitCheckCommand.class,
        description = "Work with recovery kits.")
final class RecoveryKitCommand {}
